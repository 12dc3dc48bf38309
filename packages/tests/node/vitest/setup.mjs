import { shareServer } from "partita";
import { init } from "../orders.js";

export default () => shareServer({ init });
