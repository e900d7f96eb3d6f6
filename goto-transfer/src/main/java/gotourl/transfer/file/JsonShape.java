package gotourl.transfer.file;

import static gotourl.transfer.file.table.TableColumn.PASSWORD;
import static gotourl.transfer.file.table.TableColumn.TAGS;
import static gotourl.transfer.file.table.TableColumn.TARGET;

import gotourl.transfer.file.table.HeaderFinder;
import gotourl.transfer.file.table.StatedCells;
import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.file.table.TableColumn;
import gotourl.transfer.file.table.TableHeader;
import gotourl.transfer.file.table.TableOptions;
import gotourl.transfer.redirects.JsonMaps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * The field structure of a JSON document as a tree, in which all items of an array share one node.
 * It is used to locate the links: the outermost objects that have a target and either a code or a
 * short URL, or the entries of the maps that {@link JsonMaps} has found.
 */
final class JsonShape {

  /** The limit on distinct fields, which is far more than any program writes. */
  private static final int MAX_NODES = 1 << 12;

  /** Limits the total length of all field paths, which become column names. */
  private static final int MAX_PATH_CHARS = 1 << 20;

  /**
   * The maximum number of nested objects that are tracked separately. An object that contains more
   * is treated as a map of links, and its remaining objects share one node, like the items of an
   * array.
   */
  private static final int MAX_OBJECTS = 16;

  /** In Shlink's API, the fields under this prefix are properties of the link itself. */
  private static final String META = "meta.";

  /** Maps nested fields of Shlink, Rebrandly and Dub to link properties. */
  private static final Map<String, String> INNER =
      Map.of(
          "visitsSummary.total", "visits",
          "domain.fullName", "domain",
          "domain.hostname", "domain",
          "domain.authority", "domain");

  /** The fields that may hold the text of an object in a list, as in {@code {"name":"news"}}. */
  private static final List<String> LABELS = List.of("name", "tag", "label", "title");

  /** Matches the names of fields that hold links, such as {@code shortUrls}. */
  private static final Pattern LINK_COLLECTION =
      Pattern.compile(
          "(?i).*(links|redirects|redirections|urls|shortcuts|bookmarks|routes)|data|items|entries|results|records|rows|list|children");

  static final int NO_COLUMN = -1;

  /** The {@link TableHeader#generation} of fields that do not describe a link. */
  private static final int NO_LINK = Integer.MAX_VALUE;

  private final Node root = new Node();
  private final Map<String, Integer> columns = new LinkedHashMap<>();
  private final Map<Node, String> emptyFields = new LinkedHashMap<>();
  private boolean hasMaps;
  private boolean hasText;
  private int links;
  private int count;
  private int itemsCount;
  private int pathChars;
  private boolean isTooWide;

  static final class Node {
    private final Map<String, Node> members = new HashMap<>();
    private final List<String> names = new ArrayList<>();
    private @Nullable Node items;
    private int objects;
    private int pathLength;
    private boolean isPassword;
    private boolean hasText;
    private boolean hasValue;
    private boolean isLink;
    private boolean isMap;
    private boolean isEntry;
    private boolean isItem;
    private boolean isRules;
    private boolean holdsLinks;
    private int column = NO_COLUMN;
    private int listColumn = NO_COLUMN;

    private Node member(String name) {
      return Objects.requireNonNull(members.get(name));
    }

    boolean isLink() {
      return isLink;
    }

    /** Returns whether this node stands for the values of a map, each of which is a link. */
    boolean isEntry() {
      return isEntry;
    }

    int column() {
      return column;
    }

    /** Returns whether this node's values are list items that share one cell. */
    boolean isItem() {
      return isItem;
    }

    /** Returns whether this is a link's field of rules, whose cell has their JSON. */
    boolean isRules() {
      return isRules;
    }

    /** Returns whether this is a password field, where {@code false} means no password. */
    boolean isPassword() {
      return isPassword;
    }
  }

  /** Marks the objects whose keys are short codes. Call it before {@link #scan}. */
  void expect(JsonMaps.Places maps) {
    markMap(maps.isDocument() ? root : null);
    markMap(maps.isList() ? items(root) : null);
    maps.sections().forEach(this::expectSection);
  }

  /** Marks a top-level field as a map. Call it before {@link #scan}. */
  void expectSection(String name) {
    markMap(member(root, name, false));
  }

  /** Returns whether the document has any string. Without one, it is an empty list or map. */
  boolean hasText() {
    return hasText;
  }

  boolean hasMaps() {
    return hasMaps;
  }

  private void markMap(@Nullable Node node) {
    if (node != null) {
      node.isMap = true;
      hasMaps = true;
    }
  }

  private @Nullable Node member(Node parent, String name, boolean isObject) {
    Node child = parent.members.get(name);
    if (child != null) {
      return child;
    }
    if (parent.isMap || (isObject && parent.objects == MAX_OBJECTS)) {
      return items(parent);
    }
    int pathLength = parent.pathLength + 1 + name.length();
    if (count == MAX_NODES || pathChars + pathLength > MAX_PATH_CHARS) {
      isTooWide = true;
      return null;
    }
    count++;
    pathChars += pathLength;
    child = new Node();
    child.pathLength = pathLength;
    child.isPassword = TableColumn.named(name, false).filter(PASSWORD::equals).isPresent();
    parent.members.put(name, child);
    parent.names.add(name);
    parent.objects += isObject ? 1 : 0;
    return child;
  }

  private @Nullable Node items(Node parent) {
    if (parent.items == null && itemsCount == 2 * MAX_NODES) {
      isTooWide = true;
    } else if (parent.items == null) {
      itemsCount++;
      parent.items = new Node();
      parent.items.pathLength = parent.pathLength;
    }
    return parent.items;
  }

  /** Records the fields of a document, up to its end or the first syntax error. */
  void scan(JsonParser in) {
    Walk walk = new Walk(in);
    for (JsonToken token = walk.next(); token != null; token = walk.next()) {
      walk.at().hasValue |= token.isScalarValue() && token != JsonToken.VALUE_NULL;
      walk.at().hasText |= token == JsonToken.VALUE_STRING;
      hasText |= token == JsonToken.VALUE_STRING;
    }
  }

  /** Locates the links once all fields are recorded, and returns whether there are any. */
  boolean findLinks(TableOptions options) {
    find(root, false, options);
    return !columns.isEmpty();
  }

  /**
   * Locates the objects whose fields the user can choose from, and returns whether there are any.
   * They are in the list or map with the most text fields and in those like it, or else they are
   * the documents.
   */
  boolean findUnknownLinks() {
    if (hasMaps || isColumnOriented()) {
      return false;
    }
    List<Group> groups = groups(root).toList();
    Optional<Group> widest =
        groups.stream().max(Comparator.comparingInt(each -> each.fields().size()));
    if (widest.isPresent()) {
      groups.stream().filter(widest.get()::resembles).forEach(this::addGroup);
    } else if (root.names.size() > 1) {
      addGroup(new Group(List.of(root), false));
    }
    return !columns.isEmpty();
  }

  /** The items of a list, or the values of a map. */
  private record Group(List<Node> nodes, boolean hasKeys) {
    List<String> fields() {
      return nodes.stream().flatMap(node -> textFields(node).stream()).distinct().toList();
    }

    boolean resembles(Group other) {
      List<String> theirs = other.fields();
      return hasKeys == other.hasKeys
          && 2 * theirs.stream().filter(fields()::contains).count() > theirs.size();
    }
  }

  private static Stream<Group> groups(Node node) {
    boolean isFull = node.objects == MAX_OBJECTS;
    if (!isFull && node.items != null && node.items.names.size() > 1) {
      return Stream.of(new Group(List.of(node.items), false));
    }
    List<Node> values =
        Stream.concat(node.names.stream().map(node::member), Stream.ofNullable(node.items))
            .toList();
    Group map = new Group(values, true);
    boolean shareFields =
        values.stream().mapToInt(each -> textFields(each).size()).sum() > map.fields().size();
    Stream<Group> inner = values.stream().flatMap(JsonShape::groups);
    return shareFields && 2 * node.objects > node.names.size()
        ? Stream.concat(inner, Stream.of(map))
        : inner;
  }

  private void addGroup(Group group) {
    if (group.hasKeys()) {
      var _ = column(JsonMaps.KEY);
    }
    for (Node node : group.nodes()) {
      node.isEntry = group.hasKeys();
      node.isLink = !group.hasKeys();
      addColumns(node, "");
    }
  }

  private void find(Node node, boolean isListed, TableOptions options) {
    if (node.isMap) {
      if (node.items != null) {
        addEntries(node.items, options);
      }
      return;
    }
    int generation = hasMaps ? NO_LINK : generation(textFields(node), options);
    int before = links;
    if (generation == NO_LINK) {
      node.names.forEach(name -> find(node.member(name), false, options));
      findInItems(node, options);
    } else if (generation > 0) {
      // A later name does not turn the wrapper of a list or map into a link.
      findInCollections(node, !isListed, options);
      findInItems(node, options);
    }
    node.holdsLinks = links > before;
    if (generation != NO_LINK && links == before) {
      links++;
      node.isLink = true;
      addColumns(node, "");
    }
  }

  /**
   * Searches the lists and maps within an object that may be a link. A single inner object, such as
   * its creator, only describes that link, and so do its tags.
   *
   * @param acceptsAnyName false within an item of a list, which is probably a link itself, so that
   *     only a field with a name such as {@code links} can hold others
   */
  private void findInCollections(Node node, boolean acceptsAnyName, TableOptions options) {
    for (String name : node.names) {
      Node member = node.member(name);
      boolean holdsLinks = acceptsAnyName || LINK_COLLECTION.matcher(name).matches();
      if (holdsLinks && member.objects > 0 && member.objects == member.names.size()) {
        find(member, false, options);
      } else if (TableColumn.named(name, false).filter(TAGS::equals).isEmpty()) {
        findInCollections(member, acceptsAnyName, options);
        if (holdsLinks) {
          findInItems(member, options);
        } else if (member.items != null) {
          findInCollections(member.items, false, options);
        }
      }
    }
  }

  private void findInItems(Node node, TableOptions options) {
    if (node.items != null) {
      find(node.items, true, options);
    }
  }

  private void addEntries(Node entries, TableOptions options) {
    entries.isEntry = true;
    List<String> fields = textFields(entries);
    int generation = generation(fields, options);
    List<String> withKey = Stream.concat(fields.stream(), Stream.of(JsonMaps.KEY)).toList();
    if (generation == NO_LINK || generation(withKey, options) < generation) {
      var _ = column(JsonMaps.KEY);
    }
    addColumns(entries, "");
    if (header(columns(), options).isEmpty()) {
      var _ = column(TARGET.label()); // The values are the targets themselves.
    }
  }

  private static List<String> textFields(Node node) {
    return node.names.stream().filter(name -> node.member(name).hasText).toList();
  }

  /** Returns whether the names of an object's string fields form a valid header for links. */
  static boolean areLinkFields(List<String> names, TableOptions options) {
    return generation(names, options) != NO_LINK;
  }

  private static int generation(List<String> names, TableOptions options) {
    // A mapped field that only describes a link can be a list, a number or nested.
    List<String> all = new ArrayList<>(names);
    options
        .columns()
        .forEach((field, name) -> {
          if (TableColumn.named(field, false).filter(TableColumn.VERBATIM::contains).isEmpty()) {
            all.add(name);
          }
        });
    return names.size() > 1
        ? header(all, options).map(TableHeader::generation).orElse(NO_LINK)
        : NO_LINK;
  }

  static Optional<TableHeader> header(List<String> names, TableOptions options) {
    return new HeaderFinder(List.of(new TableRow(1, names, "")), options)
        .find()
        .filter(header -> header.hasHeader() && header.hasCodes());
  }

  /** Returns the names of the document's sections, if some of its sections are maps. */
  List<String> sections(boolean isMap) {
    return hasMaps
        ? root.names.stream().filter(name -> root.member(name).isMap == isMap).toList()
        : List.of();
  }

  private void addColumns(Node node, String prefix) {
    for (String name : node.names) {
      Node member = node.member(name);
      if (prefix.isEmpty() && TableColumn.rules(name).isPresent()) {
        member.isRules = true;
        member.column = column(name);
        continue;
      }
      if (member.hasValue) {
        member.column = column(prefix + name);
      } else if (member.names.isEmpty() && member.items == null) {
        emptyFields.put(member, prefix + name);
      }
      addColumns(member, prefix + name + ".");
      if (member.items != null && (member.items.hasValue || !member.items.names.isEmpty())) {
        member.listColumn = column(prefix + name);
        addItems(member.items, member.listColumn);
      }
    }
  }

  /** Appends a column for each field that is empty in all links, if that clears a link's value. */
  void addEmptyColumns() {
    emptyFields.forEach((node, path) -> {
      String name = columnName(path);
      Optional<TableColumn> known = TableColumn.named(name, false).filter(StatedCells::canClear);
      if (known.isPresent()
          && columns.keySet().stream()
              .noneMatch(
                  other -> !other.equals(name) && TableColumn.named(other, false).equals(known))) {
        node.column = column(path);
      }
    });
  }

  private int column(String path) {
    return columns.computeIfAbsent(columnName(path), _ -> columns.size());
  }

  private static String columnName(String path) {
    String inner = path.startsWith(META) ? path.substring(META.length()) : path;
    return INNER.getOrDefault(inner, inner);
  }

  private static void addItems(Node items, int column) {
    Node value =
        LABELS.stream().map(items.members::get).filter(Objects::nonNull).findFirst().orElse(items);
    value.column = column;
    value.isItem = true;
  }

  /** Returns whether the document exceeded the field limits, so that fields were dropped. */
  boolean isTooWide() {
    return isTooWide;
  }

  /** Returns whether the document has one object per column, as pandas writes by default. */
  boolean isColumnOriented() {
    return root.names.stream()
        .filter(name -> TableColumn.named(name, false).filter(TARGET::equals).isPresent())
        .anyMatch(name -> root.member(name).members.containsKey("0"));
  }

  /** Returns the field names of the links in column order. */
  List<String> columns() {
    return List.copyOf(columns.keySet());
  }

  /** Returns the field names of the outermost objects. */
  List<String> outermostNames() {
    Node node = root;
    while (node.names.isEmpty() && node.items != null) {
      node = node.items;
    }
    return node.names;
  }

  /** Reads a document token by token and tracks the current node. */
  final class Walk {

    private final JsonParser in;
    private final Deque<Node> open = new ArrayDeque<>();
    private final Node unknown = new Node();
    private @Nullable Node named;
    private Node at = root;
    private @Nullable String name;

    Walk(JsonParser in) {
      this.in = in;
    }

    /** Returns the next token that is not a field name, or {@code null} at the end. */
    @Nullable JsonToken next() {
      JsonToken token = in.nextToken();
      name = null;
      if (token == JsonToken.PROPERTY_NAME) {
        name = in.currentName();
        token = in.nextToken();
        Node member = member(open.element(), name, token == JsonToken.START_OBJECT);
        named = member == null ? unknown : member;
      }
      if (token == null) {
        return null;
      }
      switch (token) {
        case START_OBJECT, START_ARRAY -> {
          at = value();
          open.push(at);
        }
        case END_OBJECT, END_ARRAY -> at = open.pop();
        default -> at = value();
      }
      return token;
    }

    private Node value() {
      Node member = named;
      named = null;
      if (member != null) {
        return member;
      }
      return open.isEmpty() ? root : Objects.requireNonNullElse(items(open.element()), unknown);
    }

    /** Skips the rest of the innermost object, which the caller may have partly read. */
    void leave() {
      while (in.streamReadContext().getNestingDepth() >= open.size()) {
        var _ = in.nextToken();
      }
      at = open.pop();
    }

    /** Returns the innermost open value that has links in it. */
    Node page() {
      return open.stream().filter(node -> node.holdsLinks).findFirst().orElse(root);
    }

    /** Returns the column of the link's list that is open, or {@link #NO_COLUMN}. */
    int listColumn() {
      return open.stream().mapToInt(node -> node.listColumn).max().orElse(NO_COLUMN);
    }

    Node at() {
      return at;
    }

    /** Returns the name of the field that the last token begins, or null if there is none. */
    @Nullable String name() {
      return name;
    }

    int depth() {
      return open.size();
    }

    JsonParser in() {
      return in;
    }
  }
}
