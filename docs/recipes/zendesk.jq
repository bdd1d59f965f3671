# Turns the solved and closed tickets of Zendesk's full JSON export into Holdfast's chat history format, and
# marks the others as skipped.

# Pasted images are part of the body. Those on other hosts are not downloaded.
def images($ticket):
  .html_body // "" | scan("<img[^>]*\\ssrc=\"([^\"]+)\"")[] | gsub("&amp;"; "&")
  | select(startswith($ticket.url // empty | sub("/api/.*"; "/attachments/")))
  | {file_name: (split("?name=")[1] // "image"), content_url: .};

def files($ticket):
  "\($ticket.id)/\(.id)" as $directory
  | [.attachments[]?.content_url] as $attached
  | [
      .attachments[]?,
      (images($ticket) | select(.content_url | IN($attached[]) | not)),
      (.data.recording_url? | strings | {file_name: "recording", content_url: .})
    ]
  | to_entries
  | map(.key as $index | .value | {
      name: (.file_name // "attachment"), mime: .content_type, bytes: .size,
      url: .content_url, path: "\($directory)/\($index)"});

def message($ticket):
  .author_id as $id
  | ([$ticket | .requester, .assignee, .submitter, .collaborator[]? | objects | select(.id == $id)][0]) as $user
  | {
      at: .created_at,
      from: (
        if $id == null or $id < 0 then "system"
        elif $id == ($ticket.requester.id // $ticket.requester_id) or $user.role == "end-user" then "customer"
        else "agent" end),
      author: {id: $id, name: $user.name},
      internal: (.public != true),
      files: files($ticket)
    }
    + if (.html_body // "") != "" then {html: .html_body} else {text: (.plain_body // .body)} end;

(.tickets // [.])[]
| if .status == null then error("expected tickets of Zendesk's full JSON export") else . end
| . as $ticket
# The export replaces comments of more than 1 MB with the error MaximumCommentsSizeExceeded.
| ([., .comments, .comments[]? | objects | .error // empty][0]) as $error
| if .status != "solved" and .status != "closed" then
    {id, skip: "its status is \(.status)"}
  elif $error != null then
    {id, error: $error}
  elif (.comments | length) == 0 then
    {id, error: "the export has no comments for it"}
  else
    {
      id,
      customer: (.requester | {name, email, phone, customer: .external_id}),
      subject,
      tags,
      data: (([.custom_fields[]? | {key: "field_\(.id)", value}] | from_entries)
        + {rating_comment: .satisfaction_rating.comment}),
      rating: {good: 5, bad: 1}[.satisfaction_rating.score // ""],
      unmapped: [
        (.via.channel? | select(IN("chat", "native_messaging")) | "the single messages of a chat"),
        (.comments[] | select((.data.transcription_text? // "") != "") | "transcripts of calls")
      ],
      messages: [.comments[] | message($ticket)]
    }
  end
