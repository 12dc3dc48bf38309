/**
 * Serves the web console, a static single-page application. Its scripts are the resources in {@code
 * web}; they call the public and admin APIs with the user's credentials. Nothing in this package
 * can read data, so its route needs no authentication.
 */
@NullMarked
package dev.partita.console;

import org.jspecify.annotations.NullMarked;
