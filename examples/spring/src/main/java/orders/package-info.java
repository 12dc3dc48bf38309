/** A Spring Boot application that knows nothing of Partita. */
@NullMarked
package orders;

import org.jspecify.annotations.NullMarked;
