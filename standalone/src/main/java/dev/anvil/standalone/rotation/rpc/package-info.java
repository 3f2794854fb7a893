/** Both ends of the calls with which a rotation reaches the nodes. */
@NullMarked
package dev.anvil.standalone.rotation.rpc;

import org.jspecify.annotations.NullMarked;
