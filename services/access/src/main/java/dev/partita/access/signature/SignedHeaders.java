package dev.partita.access.signature;

import dev.partita.access.signature.AuthenticationException.Kind;
import dev.partita.http.HeaderNames;
import dev.partita.http.HttpRequest;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The parameter SignedHeaders of an Authorization header, parsed. Immutable. */
public final class SignedHeaders {
  static final String DATE = "x-amz-date";

  private static final int NAMES_MAX = 100;

  /** The canonical text before each value, and after the last. */
  private final String[] separators;

  /** The names for lookups; ends before the first that is not in lower case or out of order. */
  private final CharSequence[] wellFormed;

  private final boolean hasHost;
  private final boolean hasAmzDate;
  private final boolean hasDate;
  private final boolean hasTarget;

  /** Keeps parsed lists, because a client signs the same headers in every request. Thread-safe. */
  public static final class Cache {
    private static final int LISTS_MAX = 256;
    private static final int LENGTH_MAX = 512;

    final RecentHeaders recent = new RecentHeaders();

    private final Map<String, SignedHeaders> known = new ConcurrentHashMap<>();

    SignedHeaders parse(String text) throws AuthenticationException {
      SignedHeaders headers = known.get(text);
      if (headers == null) {
        headers = new SignedHeaders(text);
        if (text.length() <= LENGTH_MAX) {
          if (known.size() >= LISTS_MAX) {
            known.clear();
          }
          known.put(text, headers);
        }
      }
      return headers;
    }
  }

  private SignedHeaders(String text) throws AuthenticationException {
    String[] names = text.split(";", NAMES_MAX + 1);
    if (names.length > NAMES_MAX) {
      throw new AuthenticationException(
          Kind.INCOMPLETE, "At most " + NAMES_MAX + " headers can be signed.");
    }
    this.separators = new String[names.length + 1];
    for (int i = 0; i < names.length; i++) {
      separators[i] = (i == 0 ? "" : "\n") + names[i] + ':';
    }
    separators[names.length] = "\n\n" + text + '\n';
    int count = 0;
    while (count < names.length
        && names[count].compareTo(count == 0 ? "" : names[count - 1]) > 0
        && names[count].equals(names[count].toLowerCase(Locale.ROOT))) {
      count++;
    }
    List<String> all = List.of(names);
    this.wellFormed =
        all.stream().limit(count).map(HeaderNames::constant).toArray(CharSequence[]::new);
    this.hasHost = all.contains("host");
    this.hasAmzDate = all.contains(DATE);
    this.hasDate = all.contains("date");
    this.hasTarget = all.contains("x-amz-target");
  }

  /** Throws unless the host, the time and any target are signed. */
  void checkCovers(HttpRequest request, boolean usesAmzDate) throws AuthenticationException {
    require(hasHost, "Host");
    require(usesAmzDate ? hasAmzDate : hasDate, usesAmzDate ? "X-Amz-Date" : "Date");
    require(hasTarget || request.header(HttpRequest.TARGET) == null, "X-Amz-Target");
  }

  private static void require(boolean isSigned, String name) throws AuthenticationException {
    if (!isSigned) {
      throw new AuthenticationException(
          Kind.INVALID, "'" + name + "' must be a 'SignedHeader' in the AWS Authorization.");
    }
  }

  /**
   * Appends the headers and their names in canonical form.
   *
   * @return whether the names are sorted, distinct and all present in the request
   */
  boolean appendTo(StringBuilder out, HttpRequest request) {
    boolean isWellFormed = true;
    int count = separators.length - 1;
    for (int i = 0; i < count; i++) {
      out.append(separators[i]);
      // Skipping the values of a repeated name keeps the text as small as the request.
      isWellFormed =
          isWellFormed && i < wellFormed.length && appendValues(out, request, wellFormed[i]);
    }
    out.append(separators[count]);
    return isWellFormed;
  }

  private static boolean appendValues(StringBuilder out, HttpRequest request, CharSequence name) {
    String only = request.onlyHeader(name);
    if (only != null) {
      out.append(trimmed(only));
      return true;
    }
    List<String> values = request.headerValues(name);
    for (int i = 0; i < values.size(); i++) {
      (i == 0 ? out : out.append(',')).append(trimmed(values.get(i)));
    }
    return !values.isEmpty();
  }

  /** Without white space at the ends, and with one space for each run of it. */
  private static String trimmed(String value) {
    return (value.indexOf(' ') >= 0 && value.contains("  ")) || value.indexOf('\t') >= 0
        ? value.trim().replaceAll("[ \t]+", " ")
        : value.trim();
  }
}
