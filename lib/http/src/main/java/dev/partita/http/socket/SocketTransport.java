package dev.partita.http.socket;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;

/** The kind of sockets: epoll where its native library is available, otherwise NIO. */
public record SocketTransport(
    String name, IoHandlerFactory handlers, Class<? extends ServerChannel> serverChannel) {

  /** The fastest kind that works here. */
  public static SocketTransport best() {
    return Epoll.isAvailable()
        ? new SocketTransport("epoll", EpollIoHandler.newFactory(), EpollServerSocketChannel.class)
        : nio();
  }

  /** The kind that works everywhere. */
  public static SocketTransport nio() {
    return new SocketTransport("nio", NioIoHandler.newFactory(), NioServerSocketChannel.class);
  }

  /**
   * A listener that accepts up to {@code acceptsMax} connections in one pass of its event loop,
   * because under load a pass takes long.
   */
  public ServerBootstrap listener(EventLoopGroup loops, int acceptsMax) {
    return new ServerBootstrap()
        .group(loops)
        .channel(serverChannel)
        .option(
            ChannelOption.RECVBUF_ALLOCATOR,
            // Otherwise the epoll transport stops after one connection.
            new ServerChannelRecvByteBufAllocator()
                .respectMaybeMoreData(false)
                .maxMessagesPerRead(acceptsMax))
        .childOption(ChannelOption.TCP_NODELAY, true);
  }
}
