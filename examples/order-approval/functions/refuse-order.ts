// Answers the caller. Nothing has been reserved.
export default function refuseOrder(why: { code: string; message: string }) {
  return { statusCode: why.code === 'sold-out' ? 409 : 400, body: { error: why.message } };
}
