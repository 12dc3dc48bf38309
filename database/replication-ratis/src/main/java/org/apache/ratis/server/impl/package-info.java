/**
 * What only a class in Ratis's own package can do. The classes in this folder are Partita's; all
 * others of this package are in Ratis's jar. See docs/internals/ratis.md.
 */
@NullMarked
package org.apache.ratis.server.impl;

import org.jspecify.annotations.NullMarked;
