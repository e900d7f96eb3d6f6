package gotourl.qr;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.AffineTransform;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** Rasterizes the subset of SVG that {@link SvgImage} writes: rectangular paths and an image. */
public final class SvgRaster {

  private static final Pattern RECTANGLE = Pattern.compile("M(\\d+) (\\d+)h(\\d+)v(\\d+)");

  private SvgRaster() {}

  public static BufferedImage draw(String svg) throws Exception {
    Element root =
        DocumentBuilderFactory.newDefaultNSInstance()
            .newDocumentBuilder()
            .parse(new ByteArrayInputStream(svg.getBytes(UTF_8)))
            .getDocumentElement();
    int size = Integer.parseInt(root.getAttribute("width"));
    double scale = size / Double.parseDouble(root.getAttribute("viewBox").split(" ", -1)[2]);
    BufferedImage image = new BufferedImage(size, size, BufferedImage.TYPE_INT_RGB);
    Graphics2D canvas = image.createGraphics();
    canvas.scale(scale, scale);
    for (Node node = root.getFirstChild(); node != null; node = node.getNextSibling()) {
      switch (node.getLocalName()) {
        case "path" -> fill((Element) node, canvas);
        case "image" -> place((Element) node, canvas);
        default -> throw new AssertionError("unexpected element " + node);
      }
    }
    return image;
  }

  private static void fill(Element path, Graphics2D canvas) {
    canvas.setColor(Color.decode(path.getAttribute("fill")));
    Matcher found = RECTANGLE.matcher(path.getAttribute("d"));
    while (found.find()) {
      canvas.fill(
          new Rectangle2D.Double(
              Integer.parseInt(found.group(1)),
              Integer.parseInt(found.group(2)),
              Integer.parseInt(found.group(3)),
              Integer.parseInt(found.group(4))));
    }
  }

  private static void place(Element element, Graphics2D canvas) throws IOException {
    String url = element.getAttributeNS("http://www.w3.org/1999/xlink", "href");
    BufferedImage logo =
        Scanner.image(Base64.getDecoder().decode(url.replace("data:image/png;base64,", "")));
    AffineTransform box =
        AffineTransform.getTranslateInstance(number(element, "x"), number(element, "y"));
    box.scale(
        number(element, "width") / logo.getWidth(), number(element, "height") / logo.getHeight());
    canvas.drawImage(logo, box, null);
  }

  private static double number(Element element, String attribute) {
    return Double.parseDouble(element.getAttribute(attribute));
  }
}
