# Turns closed Intercom conversations into Holdfast's chat history format, and marks the others as skipped.
def sender:
  {user: "customer", lead: "customer", contact: "customer", admin: "agent", team: "agent", bot: "bot"}
  [.author.type // ""];

# Pasted images are part of the body. Those on other hosts are not downloaded.
def images:
  .body // "" | scan("<img[^>]*\\ssrc=\"([^\"]+)\"")[] | gsub("&amp;"; "&")
  | select(test("^https://([a-z0-9-]+\\.)*intercom(cdn|-attachments(-[1-9])?)\\.(com|eu)/"))
  | {name: (split("?")[0] | split("/")[-1]), url: .};

def files($conversation):
  "\($conversation)/\(.part_type // "source")-\(.id)" as $directory
  | [.attachments[]?, images] | to_entries
  | map(.key as $index | .value | {
      name: (.name // "attachment"), mime: .content_type, bytes: .filesize,
      url, path: "\($directory)/\($index)"});

def message($conversation): {
  at: .created_at,
  from: (sender // "system"),
  author: {id: .author.id, name: .author.name},
  # Only staff see notes, and what an unknown kind of author wrote.
  internal: ((.part_type // "" | contains("note")) or sender == null),
  html: .body,
  files: files($conversation)
};

def has_content: (.html // "") != "" or .files != [];

(.conversations // [.])[]
| if .state == null then error("expected conversations of the Intercom API") else . end
| .id as $id
| .conversation_parts.conversation_parts as $parts
| if .state != "closed" then
    {id, skip: "it is \(.state)"}
  elif $parts == null then
    {id, error: "it has no parts; retrieve each conversation by its id"}
  elif ($parts | length) >= 500 or (.conversation_parts.total_count // 0) > ($parts | length) then
    {id, error: "the API returns only the last 500 parts"}
  else
    [(.source // {}) + {created_at}, $parts[]] as $all
    | ([$all[] | select(sender == "customer") | .author][0]) as $person
    | ([.contacts.contacts[]? | select($person == null or .id == $person.id)][0]) as $contact
    | {
        id,
        customer: {name: $person.name, email: $person.email, customer: $contact.external_id},
        subject: ([.source.subject, .title | strings | gsub("</?p>"; "") | select(. != "")][0]),
        tags: [.tags.tags[]?.name],
        data: (.custom_attributes + {rating_comment: .conversation_rating.remark}),
        rating: .conversation_rating.rating,
        unmapped: [
          ($parts[] | select(message($id) | has_content | not) | "parts of the type \(.part_type)"),
          (.ticket | objects | "the fields of a ticket")
        ],
        messages: [$all[] | message($id) | select(has_content)]
      }
  end
