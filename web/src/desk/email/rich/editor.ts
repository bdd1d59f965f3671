/** The email editor's view, on ProseMirror. It knows nothing of drafts or conversations. */

import { chainCommands, pcBaseKeymap, toggleMark } from "prosemirror-commands";
import { closeHistory, history, redo, undo } from "prosemirror-history";
import { inputRules, undoInputRule, wrappingInputRule } from "prosemirror-inputrules";
import { keymap } from "prosemirror-keymap";
import { Fragment, Slice } from "prosemirror-model";
import { liftListItem, splitListItem, wrapInList } from "prosemirror-schema-list";
import { type Command, EditorState, Selection, type Transaction } from "prosemirror-state";
import { EditorView } from "prosemirror-view";
import { type Files, fromMarkdown, schema, toMarkdown } from "./markdown.ts";

export type Format = "strong" | "em" | "bullets" | "numbers";

export interface EditorOptions {
  files: () => Files;
  /** Called after every change, also of the selection. */
  onChange: (markdown: string, isTyped: boolean) => void;
  /** The editor ignores a key whose default action this prevents. */
  onKey: (key: KeyboardEvent) => void;
  loadPicture: (file: string, picture: HTMLImageElement) => void;
}

const { nodes, marks } = schema;
const ADDRESS = /^https?:\/\/\S+$/;

const listAt = ({ selection: { $from } }: EditorState) => ($from.depth > 1 ? $from.node(1).type.name : "");
const enter = chainCommands(splitListItem(nodes.item), pcBaseKeymap["Enter"] as Command);
const leaveList: Command = (state, dispatch) =>
  state.selection.empty && state.selection.$from.parentOffset === 0 && liftListItem(nodes.item)(state, dispatch);

const plugins = [
  history(),
  inputRules({
    rules: [wrappingInputRule(/^[-*] $/, nodes.bullets), wrappingInputRule(/^1\. $/, nodes.numbers, undefined, () => false)],
  }),
  keymap({
    "Mod-b": toggleMark(marks.strong),
    "Mod-i": toggleMark(marks.em),
    "Mod-z": undo,
    "Mod-y": redo,
    "Shift-Mod-z": redo,
    Enter: enter,
    "Shift-Enter": enter,
    Backspace: chainCommands(undoInputRule, leaveList),
  }),
  keymap(pcBaseKeymap),
];

/** A table's row becomes one line, except after a cell that has paragraphs. */
const separateCells = (html: string): string =>
  html.replace(/(<\/(?:p|div)>\s*)?<\/t[dh]>\s*(?=<t[dh][\s>])/gi, (end, block) => (block ? end : ` | ${end}`));

/** The page attaches these. */
const hasOnlyFiles = (data: DataTransfer | null) => !!data?.files.length && !data.types.includes("text/plain");

export class Editor {
  readonly view: EditorView;
  private readonly options: EditorOptions;

  constructor(mount: HTMLElement, markdown: string, options: EditorOptions) {
    this.options = options;
    const doc = fromMarkdown(markdown, options.files());
    this.view = new EditorView(
      { mount },
      {
        state: EditorState.create({ doc, selection: Selection.atEnd(doc), plugins }),
        dispatchTransaction: (change) => this.apply(change),
        clipboardTextParser: (text, at) => {
          const lineOf = (line: string) => nodes.paragraph.create(null, line ? schema.text(line, at.marks()) : null);
          return new Slice(Fragment.from(text.split(/\r\n?|\n/).map(lineOf)), 1, 1);
        },
        transformPastedHTML: separateCells,
        clipboardTextSerializer: ({ content }) => content.textBetween(0, content.size, "\n"),
        handlePaste: ({ state }, { clipboardData }) => {
          const text = clipboardData?.getData("text/plain").trim() ?? "";
          const isLink = !state.selection.empty && ADDRESS.test(text) && !ADDRESS.test(this.selectedText);
          if (isLink) this.setLink(text);
          return isLink;
        },
        nodeViews: {
          picture: ({ attrs }) => {
            const dom = document.createElement("img");
            options.loadPicture(attrs["file"], dom);
            return { dom };
          },
        },
        handleDOMEvents: {
          keydown: (_, key) => {
            options.onKey(key);
            return key.defaultPrevented || key.key === "Escape" || (key.altKey && /^Arrow(Up|Down)$/.test(key.key));
          },
          paste: (_, { clipboardData }) => hasOnlyFiles(clipboardData),
          drop: (_, { dataTransfer }) => hasOnlyFiles(dataTransfer),
          // The browser would put the cursor at the start.
          focus: (view) => void (getSelection()?.isCollapsed && view.focus()),
        },
      },
    );
  }

  get markdown(): string {
    return toMarkdown(this.view.state.doc, this.options.files());
  }

  /** The address of the link at the cursor. */
  get link(): string {
    const { $from, empty } = this.view.state.selection;
    return marks.link.isInSet((empty ? $from.marks() : $from.nodeAfter?.marks) ?? [])?.attrs["href"] ?? "";
  }

  private get selectedText(): string {
    const { doc, selection } = this.view.state;
    return doc.textBetween(selection.from, selection.to);
  }

  /** Replaces the content. Undo restores it. */
  show(markdown: string): void {
    const { tr } = this.view.state;
    tr.replaceWith(0, tr.doc.content.size, fromMarkdown(markdown, this.options.files()).content);
    this.apply(closeHistory(tr.setSelection(Selection.atEnd(tr.doc)).setStoredMarks([])), false);
  }

  has(format: Format): boolean {
    const { state } = this.view;
    if (format === "bullets" || format === "numbers") return listAt(state) === format;
    const { from, to, empty, $from } = state.selection;
    return empty ? !!marks[format].isInSet(state.storedMarks ?? $from.marks()) : state.doc.rangeHasMark(from, to, marks[format]);
  }

  toggle(format: Format): void {
    const run = (command: Command) => command(this.view.state, this.view.dispatch);
    this.view.focus();
    if (format === "strong" || format === "em") return void run(toggleMark(marks[format]));
    const wasOn = this.has(format);
    run(liftListItem(nodes.item));
    if (!wasOn) run(wrapInList(nodes[format]));
  }

  /** Links the selection, or the link at the cursor, or else inserts the address. An empty one removes the link. */
  setLink(href: string): void {
    const { tr, selection } = this.view.state;
    const { $from, empty } = selection;
    const run = empty && this.link ? $from.parent.childBefore($from.parentOffset) : undefined;
    const from = run ? $from.start() + run.offset : selection.from;
    if (empty && !run) tr.insertText(href.replace(/^mailto:/, ""));
    const to = run?.node ? from + run.node.nodeSize : tr.selection.to;
    this.apply(href ? tr.addMark(from, to, marks.link.create({ href })) : tr.removeMark(from, to, marks.link));
    this.view.focus();
  }

  insertPicture(file: string): void {
    const tr = closeHistory(this.view.state.tr).replaceSelectionWith(nodes.picture.create({ file }));
    if (tr.doc.lastChild?.type === nodes.picture) {
      tr.insert(tr.doc.content.size, nodes.paragraph.create());
      tr.setSelection(Selection.atEnd(tr.doc));
    }
    this.apply(tr.scrollIntoView());
  }

  private apply(change: Transaction, isTyped = true): void {
    const { view, options } = this;
    if (change.docChanged && isTyped && !view.editable) return;
    view.updateState(view.state.apply(change));
    // Undo or a paste can bring a picture whose file the draft does not have.
    const isMissing = (file?: string) => !!file && !options.files().some(({ id }) => id === file);
    if (view.state.doc.children.some(({ attrs }) => isMissing(attrs["file"]))) this.show(this.markdown);
    else options.onChange(this.markdown, isTyped && change.docChanged);
  }
}
