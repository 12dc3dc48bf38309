package dev.partita.peer;

import dev.partita.peer.certificate.MutualTls;
import io.netty.channel.Channel;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * How sockets are driven, epoll where its native library loads, and how they are protected.
 *
 * @param tls null for plain connections
 */
record Sockets(
    IoHandlerFactory handlers,
    Class<? extends Channel> channel,
    Class<? extends ServerChannel> serverChannel,
    @Nullable MutualTls tls) {
  /** A socket is given no more than this before it has taken some of it. */
  static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(64 << 10, 128 << 10);

  static Sockets best(@Nullable MutualTls tls) {
    return Epoll.isAvailable()
        ? new Sockets(
            EpollIoHandler.newFactory(),
            EpollSocketChannel.class,
            EpollServerSocketChannel.class,
            tls)
        : new Sockets(
            NioIoHandler.newFactory(), NioSocketChannel.class, NioServerSocketChannel.class, tls);
  }

  /** Why there may be no connection with this address, here or there; null if there may be. */
  @Nullable String objection(InetSocketAddress address) {
    return tls != null || address.getAddress().isLoopbackAddress()
        ? null
        : "without certificates nodes talk on loopback addresses only, and "
            + address.getAddress().getHostAddress()
            + " is none";
  }

  /**
   * Protects a connection, unless it is to be plain.
   *
   * @param asks whether this node has opened it
   */
  void addTls(Channel to, boolean asks) {
    if (tls != null) {
      to.pipeline().addLast(tls.handler(to.alloc(), asks));
    }
  }
}
