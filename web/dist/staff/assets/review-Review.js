import{Br as e,Fr as t,Pr as n,Vn as r,at as i,dt as a,it as o,ti as s,vt as c,wr as l,yn as u}from"./shared.js";var d={title:`Check for spam and unreadable email: {title}`,help:`A supervisor can release email that is not spam. Open the rest in a mail program, and move or delete it there.`,none:`There is nothing to check.`,loading:`Checking the mailbox…`,failed:`The mailbox cannot be reached. Try again later.`,more:`Show older email`,folder:`Folder: {folder}`,release:`Release`,releaseWhat:`Release {email}`,released:`Released. It will arrive like a new email.`,gone:`It is no longer in this folder.`,spam:`Its sender was marked as spam`,junk:`Sorted out by the mail server`,too_large:`Larger than 40 MB`,too_complex:`Too many parts`,malformed:`Damaged`,unreadable:`Damaged, or too many parts`,no_sender:`No sender address`,own_address:`Sent from your own address`,unknown_bounce:`Delivery report for an unknown email, or for a Cc or Bcc of a completed conversation`,fatal:`Set aside, because the server stopped twice while reading it. Find it by its time of arrival.`,rejected:`Could not be stored`,unavailable:`The mail server cannot open it`}
,f=t(d,{de:()=>n(()=>import(`./review-de.js`),[],import.meta.url)})
,p=3e4
;function m({name:e}){let t=i(()=>r(`GET /v1/channels`,{}),`channels`).data.value?.channels.filter(t=>t.kind===`email`&&(!e||t.name===e))
;return u(s,{children:t?.map(e=>u(h,{name:e.name,title:e.title},e.name))})}
function h({name:t,title:n}){let r=e(!1)
;return u(`details`,{class:`email-review`,onToggle:({currentTarget:e})=>r.value=e.open,children:[u(`summary`,{children:f(`title`,{title:n})}),r.value&&u(g,{name:t})]})}
function g({name:t,cursor:n}){let a=e(!1)
,o=i(()=>r(`GET /v1/channels/{name}/review`,{path:{name:t},query:{cursor:n},timeoutMs:p}).catch(()=>`failed`),t).data.value
;return!o||o===`failed`?u(`p`,{role:`status`,children:f(o??`loading`)}):u(s,{children:[!n&&u(`p`,{class:`soft`,children:f(o.emails.length>0?`help`:`none`)}),u(`ul`,{children:o.emails.map(({id:e,reason:n,folder:r,received_at:i,from:a,subject:o},s)=>u(`li`,{children:[u(`b`,{children:f(Object.hasOwn(d,n)?n:`unreadable`)}),u(`p`,{dir:`auto`,children:[a,o].filter(Boolean).join(` · `)}),u(`p`,{class:`soft`,children:[i&&l(i),f(`folder`,{folder:r})].filter(Boolean).join(` · `)}),e&&u(_,{name:t,id:e,email:[a,o].filter(Boolean).join(`, `)})]},s))}),o.cursor&&(a.value?u(g,{name:t,cursor:o.cursor}):u(c,{small:!0,onClick:()=>a.value=!0,children:f(`more`)}))]})}
function _({name:t,id:n,email:i}){let l=e(!1)
,{busy:d,error:m,run:h}=o(e=>f(e.status===404?`gone`:`failed`))
,g=async()=>{await r(`POST /v1/channels/{name}/review/{id}/release`,{path:{name:t,id:n},timeoutMs:p}),l.value=!0
}
;return u(s,{children:[u(c,{small:!0,"aria-label":f(`releaseWhat`,{email:i}),"aria-disabled":d.value||l.value,onClick:()=>l.value||h(g),children:f(`release`)}),u(`p`,{role:`status`,children:l.value&&f(`released`)}),u(a,{text:m.value})]})}
export{m as default};