"""Spreadsheet import."""

from harness import KEY, node

FILES = {
    "agents": "name,nick,capacity\nzoe,Zoë,2\nbad,Bad,many\n",
    "contacts": "email,name,city\nzoe@example.com,Zoë,Ulm\n",
    "responses": "name,text\nthanks,Thank you\n",
}


def tour(documents):
    with node(documents, "[privacy]") as listeners:
        staff = listeners["staff"]
        for kind, file in FILES.items():
            route = f"POST /v1/admin/import/{kind}"
            preview = staff.request(
                f"{route}/preview", KEY, headers={"Content-Type": "text/csv"}, content=file
            ).json()
            headers, rows = {"If-Match": str(preview["version"])}, preview["rows"][:1]
            assert (
                staff.request(f"{route}/apply", KEY, headers=headers, json={"rows": rows}).json()["imported"]
                == 1
            )
        staff.request("POST /v1/admin/import/agents/preview", KEY, 422, content=b"PK\x03\x04")
