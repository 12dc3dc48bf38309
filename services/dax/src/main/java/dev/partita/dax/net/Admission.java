package dev.partita.dax.net;

import dev.partita.dax.cbor.CborException;
import dev.partita.dax.cbor.CborReader;
import dev.partita.dax.port.Caller;
import dev.partita.dax.port.Gate;
import dev.partita.dax.port.Handshake;
import dev.partita.dax.port.NotAdmittedException;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The credentials of a connection. They are verified when a request needs it, so that a gate that
 * closes also holds for the connections that are open.
 */
final class Admission {
  /** A connection keeps its signature, so the size of that is limited. */
  private static final int SIGNATURE_BYTES_MAX = 8 << 10;

  private static final Pattern ACCESS_KEY = Pattern.compile("[!-~]{1,128}");
  private static final Pattern SCOPE = Pattern.compile("\n\\d{8}/([A-Za-z0-9-]{1,64})/");

  private final Handshake handshake;
  private volatile @Nullable Caller admitted;

  private Admission(Channel channel, Caller claimed, Handshake.@Nullable Signature signature) {
    String source =
        channel.remoteAddress() instanceof InetSocketAddress address
            ? address.getAddress().getHostAddress()
            : "";
    boolean secure = channel.pipeline().get(SslHandler.class) != null;
    this.handshake = new Handshake(claimed, signature, source, secure);
  }

  /** For a connection that has not called authorizeConnection. */
  static Admission anonymous(Channel channel) {
    return new Admission(channel, Caller.ANONYMOUS, null);
  }

  /** Reads the arguments of authorizeConnection. */
  static Admission read(Channel channel, CborReader in, int bytes) {
    Handshake.Signature signature = bytes > SIGNATURE_BYTES_MAX ? null : signature(in.duplicate());
    String accessKeyId = in.text();
    in.skip();
    Matcher scope = SCOPE.matcher(in.name());
    Caller claimed =
        new Caller(
            ACCESS_KEY.matcher(accessKeyId).matches()
                ? accessKeyId
                : Caller.ANONYMOUS.accessKeyId(),
            scope.find() ? scope.group(1) : Caller.ANONYMOUS.region());
    return new Admission(channel, claimed, signature);
  }

  private static Handshake.@Nullable Signature signature(CborReader in) {
    try {
      return new Handshake.Signature(in.text(), in.text(), in.name(), optional(in), optional(in));
    } catch (CborException _) {
      return null;
    }
  }

  private static @Nullable String optional(CborReader in) {
    String text = in.skipNull() ? "" : in.text();
    return text.isEmpty() ? null : text;
  }

  Caller claimed() {
    return handshake.claimed();
  }

  /** The caller of the next request. Blocks. */
  Caller admit(Gate gate) throws NotAdmittedException {
    Caller caller = gate.admit(handshake, admitted);
    admitted = caller;
    return caller;
  }
}
