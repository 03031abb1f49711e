/**
 * The theme button. Its menu is loaded after the first paint.
 */
import { Moon, Sun } from 'lucide-react';
import { type ComponentType, lazy, type ReactElement, Suspense } from 'react';
import { IconButton } from '../ui/Button.tsx';
import { useTheme } from '../design/theme.ts';

async function loadThemeMenu(): Promise<{ default: ComponentType<{ children: ReactElement }> }> {
  try {
    const { ThemeMenu: component } = await import('./ThemeMenu.tsx');
    return { default: component };
  } catch {
    // The chunk failed to load. Show the button without a menu rather than fail the page.
    return { default: ({ children }) => children };
  }
}

const ThemeMenu = lazy(loadThemeMenu);

export function ThemeSwitch() {
  const theme = useTheme();
  const button = (
    <IconButton label="Theme" data-testid="theme">
      {theme === 'dark' ? <Moon size={16} aria-hidden /> : <Sun size={16} aria-hidden />}
    </IconButton>
  );
  return (
    <Suspense fallback={button}>
      <ThemeMenu>{button}</ThemeMenu>
    </Suspense>
  );
}
