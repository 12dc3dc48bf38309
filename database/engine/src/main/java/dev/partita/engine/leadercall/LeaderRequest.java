package dev.partita.engine.leadercall;

import dev.partita.base.Transport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A request for the metadata leader, in its local and its remote form. Only the caller knows its
 * protocol, so {@code local} and {@code decoder} decide whether a rejection proves that nothing was
 * executed.
 *
 * @param local runs the request on this node and reports the result, now or later. The node may
 *     have lost the leadership by then
 * @param message encodes the request for another node
 * @param decoder interprets that node's answer; runs on a transport thread and must not block
 */
public record LeaderRequest<T>(
    Consumer<Consumer<CallResult<T>>> local,
    Supplier<Transport.Request> message,
    Function<byte[], CallResult<T>> decoder) {}
