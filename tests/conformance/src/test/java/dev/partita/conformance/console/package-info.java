/** Tests the web console in headless Chromium. */
@NullMarked
package dev.partita.conformance.console;

import org.jspecify.annotations.NullMarked;
