/** `/history` forwards to the view All, with its query. */

const query = new URLSearchParams([["view", "all"]]);
for (const [name, value] of new URLSearchParams(location.search)) query.append(name === "session" ? "open" : name, value);
location.replace(`./?${query}`);
