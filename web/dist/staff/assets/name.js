import{E as e}from"./shared.js";function t(t,n){let r=t===`agent`?/[^a-z0-9._@'+#-]+/g:/[^a-z0-9-]+/g
;return e(n).replace(r,`-`).replace(/^-+|-+$/g,``).slice(0,64)}
export{t};