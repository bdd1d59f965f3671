/** One contact as the server has it, and the edits that staff can make. It renders nothing. */

import { useEffect, useMemo } from "preact/hooks";
import type { Contact, ContactHistory, ContactNotes, EditContact } from "../api/index.ts";
import { callStaff, retryStaff } from "../staff/me.ts";
import { Resource } from "../staff/requests.ts";
import { Problem, uid } from "../transport/index.ts";

const PAGE_ENTRIES = 25;

export class ContactModel {
  /** The conversation that gives an agent access; empty for a supervisor. */
  readonly through: string;
  readonly profile: Resource<Contact>;
  readonly history: Resource<ContactHistory>;
  readonly notes: Resource<ContactNotes>;
  /** Whether the user may open the contact. The server would reject and audit each attempt. */
  mayOpen = true;
  private readonly requestedId: string;

  constructor(id: string, through = "") {
    this.requestedId = id;
    this.through = through;
    const target = { path: { contact: id }, query: { through } };
    this.profile = new Resource(() => callStaff("GET /v1/contacts/{contact}", target));
    this.history = new Resource(() => this.readHistory(id, ""));
    this.notes = new Resource(() => callStaff("GET /v1/contacts/{contact}/notes", target));
  }

  /** The id of the survivor, if the contact was merged into another. */
  get id(): string {
    return this.profile.data.peek()?.contact_id ?? this.requestedId;
  }

  async load(): Promise<void> {
    if (this.mayOpen) await Promise.all([this.profile.load(), this.history.load(), this.notes.load()]);
    else if (!this.history.data.peek()) await this.history.load();
  }

  cancel(): void {
    for (const resource of [this.profile, this.history, this.notes]) resource.cancel();
  }

  async loadOlder(): Promise<void> {
    const known = this.history.data.peek();
    if (!known?.cursor) return;
    const page = await this.readHistory(this.id, known.cursor);
    if (this.history.data.peek() === known) this.history.data.value = { ...page, entries: [...known.entries, ...page.entries] };
  }

  /** Reloads the profile after a conflict too, so that the user can review it and save again. */
  async edit(change: EditContact): Promise<void> {
    const header = { "If-Match": `"${this.profile.data.peek()?.version ?? 0}"` };
    try {
      await retryStaff("PATCH /v1/contacts/{contact}", { ...this.target(), header, body: { id: uid(), ...change } });
    } finally {
      await this.profile.load();
    }
  }

  /** Tags do not depend on the rest of the profile, so a conflict is retried once. */
  async changeTags({ add = [], remove = [] }: { add?: string[]; remove?: string[] }): Promise<void> {
    const edit = () => this.edit({ add_tags: add, remove_tags: remove });
    await edit().catch((problem) => (problem instanceof Problem && problem.status === 412 ? edit() : Promise.reject(problem)));
  }

  async addNote(text: string): Promise<void> {
    await retryStaff("POST /v1/contacts/{contact}/notes", { ...this.target(), body: { id: uid(), text } });
    await this.notes.load();
  }

  async deleteNote(note: string): Promise<void> {
    const { path, query } = this.target();
    await retryStaff("DELETE /v1/contacts/{contact}/notes/{note}", { path: { ...path, note }, query });
    await this.notes.load();
  }

  /** Merges this contact and another. One of the two ids must be this contact's. */
  async merge(survivor: string, from: string, values: Record<string, string>): Promise<void> {
    const target = { ...this.target(), path: { contact: survivor } };
    await retryStaff("POST /v1/contacts/{contact}/merge", { ...target, body: { id: uid(), from, values } });
    await this.load();
  }

  async split(member: string): Promise<void> {
    await retryStaff("POST /v1/contacts/{contact}/split", { ...this.target(), body: { id: uid(), member } });
    await this.load();
  }

  private target() {
    return { path: { contact: this.id }, query: { through: this.through } };
  }

  private readHistory(contact: string, cursor: string): Promise<ContactHistory> {
    const page = { cursor, limit: PAGE_ENTRIES };
    const query = { ...page, through: this.through };
    // An agent who does not hold the conversation sees the records that they may list anyway.
    const readRecords = async () => {
      const { records, cursor } = await callStaff("GET /v1/records", { query: { ...page, contact_id: contact } });
      return { cursor, entries: records.map((record) => ({ at: record.started, record })) };
    };
    if (!this.mayOpen) return readRecords();
    return callStaff("GET /v1/contacts/{contact}/history", { path: { contact }, query }).catch((problem) => {
      if (!(problem instanceof Problem) || problem.retryable || !this.through) throw problem;
      return readRecords();
    });
  }
}

/** Loads a contact while the component is mounted, and again whenever `revision` changes. */
export function useContact(id: string, through = "", revision: unknown = null, mayOpen = true): ContactModel {
  const model = useMemo(() => new ContactModel(id, through), [id, through]);
  useEffect(() => {
    model.mayOpen = mayOpen;
    void model.load();
    return () => model.cancel();
  }, [model, revision, mayOpen]);
  return model;
}

/** Links a conversation to another contact. */
export async function linkConversation(session: string, contact: string): Promise<void> {
  await retryStaff("POST /v1/sessions/{session}/identify", { path: { session }, body: { id: uid(), contact_id: contact } });
}
