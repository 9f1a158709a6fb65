// Takes a screenshot of the top of a page. Usage: node picture.mjs PAGE PICTURE
import { close, open } from "./browser.mjs";

const [file, picture] = process.argv.slice(2);
const page = await open(file, { width: 1200, height: 1000, scale: 1.25 });
await page.screenshot({ path: picture });
await close();
