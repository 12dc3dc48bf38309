export { default as setup } from "./global-setup.js";
export { default as teardown } from "./global-teardown.js";
