var e=new URLSearchParams([[`view`,`all`]])
;for(let[t,n]
of new URLSearchParams(location.search))e.append(t===`session`?`open`:t,n);
location.replace(`./?${e}`);
