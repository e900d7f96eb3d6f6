package gotourl.transfer.workbook;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.EOFException;
import java.io.FilterReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.PushbackReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.HashSet;
import java.util.MissingResourceException;
import java.util.Set;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/**
 * A streaming reader for untrusted XML. Names are matched without their namespace prefixes.
 *
 * <p>The JDK's parser delivers text in chunks, but it buffers a whole tag or comment, retains those
 * buffers, and remembers every name. This class limits the memory used in each of these three ways.
 */
final class XmlReader implements Closeable {

  /** The maximum cell length, the same as for CSV files. Excel allows half as much. */
  static final int MAX_TEXT_CHARS = 1 << 16;

  /** The length up to which an XML token does not count against {@link #MAX_EXCESS_CHARS}. */
  private static final int TOKEN_CHARS = 1 << 15;

  /** The total number of characters by which a file's tokens may exceed {@link #TOKEN_CHARS}. */
  private static final int MAX_EXCESS_CHARS = 1 << 19;

  /** The limit on distinct XML names: several times as many as the worksheet schema has. */
  private static final int MAX_NAMES = 1 << 11;

  private final Reader in;
  private final XMLStreamReader xml;
  private final Set<String> names = new HashSet<>();
  private int tokenChars;
  private int excessChars;

  /** Takes ownership of the stream. */
  XmlReader(InputStream bytes) throws IOException {
    try {
      this.in = new MeteredReader(decode(bytes));
      this.xml = factory().createXMLStreamReader(in);
    } catch (XMLStreamException | IOException e) {
      bytes.close();
      throw failure(e);
    }
  }

  /**
   * Decodes the stream as UTF-8 or UTF-16. Decoding is not left to the XML parser, because the
   * parser prints a message to standard error when it finds invalid bytes.
   */
  private static Reader decode(InputStream bytes) throws IOException {
    PushbackInputStream in = new PushbackInputStream(bytes, 2);
    byte[] head = in.readNBytes(2);
    in.unread(head);
    Charset charset = UTF_8;
    if (head.length == 2 && (head[0] == (byte) 0xFE || head[0] == 0)) {
      charset = UTF_16BE;
    } else if (head.length == 2 && (head[0] == (byte) 0xFF || head[1] == 0)) {
      charset = UTF_16LE;
    }
    PushbackReader text = new PushbackReader(new InputStreamReader(in, charset.newDecoder()));
    int first = text.read();
    if (first >= 0 && first != '\uFEFF') {
      text.unread(first);
    }
    return text;
  }

  /**
   * Disables DTDs to prevent external reads and entity expansion. The JDK's entity limits are
   * lifted because they also count escaped ampersands, which are common in URLs.
   */
  private static XMLInputFactory factory() {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    factory.setProperty("jdk.xml.totalEntitySizeLimit", "0");
    factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", "0");
    factory.setProperty("jdk.xml.elementAttributeLimit", "64");
    factory.setProperty("jdk.xml.maxElementDepth", "100");
    factory.setProperty("jdk.xml.maxXMLNameLimit", "256");
    factory.setProperty("jdk.xml.cdataChunkSize", "8192");
    return factory;
  }

  private static IOException failure(Exception e) {
    Throwable cause = e instanceof XMLStreamException xml ? xml.getNestedException() : e;
    return cause instanceof IOException
            && !(cause instanceof CharacterCodingException || cause instanceof EOFException)
        ? new IOException(cause.getMessage(), e)
        : new IOException("it contains damaged XML", e);
  }

  /** Advances to the next start or end tag. Returns false at the end of the file. */
  boolean next() throws IOException {
    int event;
    do {
      event = nextEvent();
    } while (event != XMLStreamConstants.START_ELEMENT
        && event != XMLStreamConstants.END_ELEMENT
        && event != XMLStreamConstants.END_DOCUMENT);
    return event != XMLStreamConstants.END_DOCUMENT;
  }

  private int nextEvent() throws IOException {
    excessChars += Math.max(0, tokenChars - TOKEN_CHARS);
    tokenChars = 0;
    try {
      int event = xml.hasNext() ? xml.next() : XMLStreamConstants.END_DOCUMENT;
      if (event == XMLStreamConstants.START_ELEMENT) {
        countNames();
      } else if (event == XMLStreamConstants.PROCESSING_INSTRUCTION) {
        countName(null, xml.getPITarget());
      }
      return event;
    } catch (XMLStreamException | MissingResourceException e) {
      // The JDK lacks the message for an invalid character in a DTD.
      throw failure(e);
    }
  }

  private void countNames() throws IOException {
    countName(xml.getPrefix(), xml.getLocalName());
    for (int i = 0; i < xml.getAttributeCount(); i++) {
      countName(xml.getAttributePrefix(i), xml.getAttributeLocalName(i));
    }
    for (int i = 0; i < xml.getNamespaceCount(); i++) {
      countName(xml.getNamespacePrefix(i), String.valueOf(xml.getNamespaceURI(i)));
    }
  }

  private void countName(@Nullable String prefix, String name) throws IOException {
    names.add(prefix == null || prefix.isEmpty() ? name : prefix + ":" + name);
    if (names.size() > MAX_NAMES) {
      throw new IOException("it contains XML with more than " + MAX_NAMES + " different names");
    }
  }

  boolean isStart(String element) {
    return xml.isStartElement() && xml.getLocalName().equals(element);
  }

  boolean isEnd(String element) {
    return xml.isEndElement() && xml.getLocalName().equals(element);
  }

  /** Returns an attribute of the current element, or an empty string if it is missing. */
  String attribute(String name) {
    for (int i = 0; i < xml.getAttributeCount(); i++) {
      if (xml.getAttributeLocalName(i).equals(name)) {
        return xml.getAttributeValue(i);
      }
    }
    return "";
  }

  boolean flag(String name) {
    String value = attribute(name);
    return value.equals("1") || value.equals("true");
  }

  void skipElement() throws IOException {
    for (int depth = 1; depth > 0 && next(); ) {
      depth += xml.isStartElement() ? 1 : -1;
    }
  }

  /**
   * Appends the current element's text and advances to its end tag. Keeps at most one character
   * more than {@link #MAX_TEXT_CHARS}, so that the caller can detect overlong text.
   */
  void appendText(StringBuilder into) throws IOException {
    for (int event = nextEvent();
        event != XMLStreamConstants.END_ELEMENT && event != XMLStreamConstants.END_DOCUMENT;
        event = nextEvent()) {
      if (event == XMLStreamConstants.CHARACTERS || event == XMLStreamConstants.CDATA) {
        int count = Math.min(xml.getTextLength(), MAX_TEXT_CHARS + 1 - into.length());
        into.append(xml.getTextCharacters(), xml.getTextStart(), count);
      }
    }
  }

  @Override
  public void close() throws IOException {
    in.close();
  }

  /** Stops the parser before it has buffered a huge token. */
  private final class MeteredReader extends FilterReader {

    MeteredReader(Reader text) {
      super(text);
    }

    @Override
    public int read(char[] into, int offset, int length) throws IOException {
      int count = super.read(into, offset, length);
      tokenChars += Math.max(0, count);
      if (excessChars + tokenChars - TOKEN_CHARS > MAX_EXCESS_CHARS) {
        throw new IOException(
            "it contains an XML tag or comment that is too long; save the sheet as CSV UTF-8 and"
                + " import that");
      }
      return count;
    }
  }
}
