/**
 * What only a class in Ratis's own package can do. {@link org.apache.ratis.server.impl.MemberCare}
 * is ours; everything else of this name is in Ratis's jar.
 */
@NullMarked
package org.apache.ratis.server.impl;

import org.jspecify.annotations.NullMarked;
