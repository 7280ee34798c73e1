/** The global styles, in cascade order. */
import '#/ui/global.css';
import './page.css';
