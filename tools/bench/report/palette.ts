/** The colours of the page and its plots. No two have the same light value, by which CSS finds them. */
export const colours = {
  page: { light: '#ffffff', dark: '#0d1117' },
  text: { light: '#1f2328', dark: '#f0f6fc' },
  muted: { light: '#59636e', dark: '#9ea7b1' },
  grid: { light: '#d8dee4', dark: '#30363d' },
  bar: { light: '#a3aeba', dark: '#5b6675' },
  own: { light: '#0b7a75', dark: '#2bb3ab' },
  alert: { light: '#b3261e', dark: '#ff8a80' },
};

export const ownColours = [
  colours.own,
  { light: '#1f6fd0', dark: '#6cb0ff' },
  { light: '#4d8a16', dark: '#9bd45f' },
];

export const rivalColours = [
  { light: '#b4480a', dark: '#f0904d' },
  colours.muted,
  { light: '#8a46c2', dark: '#c79bf2' },
  { light: '#9a7400', dark: '#e0c04d' },
  { light: '#c2377f', dark: '#f783bd' },
];
