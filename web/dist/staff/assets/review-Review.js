import{En as e,Gr as t,Pr as n,Tt as r,Wr as i,Xr as a,Zn as o,di as s,ft as c,pt as l,vt as u}from"./shared.js";var d={title:`Check for spam and unreadable email: {title}`,help:`A supervisor can release email that is not spam. Open the rest in a mail program, and move or delete it there.`,none:`There is nothing to check.`,loading:`Checking the mailbox…`,failed:`The mailbox cannot be reached. Try again later.`,more:`Show older email`,folder:`Folder: {folder}`,release:`Release`,releaseWhat:`Release {email}`,released:`Released. It will arrive like a new email.`,gone:`It is no longer in this folder.`,spam:`Its sender was marked as spam`,junk:`Sorted out by the mail server`,too_large:`Larger than 40 MB`,too_complex:`Too many parts`,malformed:`Damaged`,unreadable:`Damaged, or too many parts`,no_sender:`No sender address`,own_address:`Sent from your own address`,unknown_bounce:`Delivery report for an unknown email, or for a Cc or Bcc of a completed conversation`,fatal:`Set aside, because the server stopped twice while reading it. Find it by its time of arrival.`,rejected:`Could not be stored`,unavailable:`The mail server cannot open it`}
,f=t(d,{de:()=>i(()=>import(`./review-de.js`),[],import.meta.url)})
,p=3e4
;function m({name:t}){let n=l(()=>o(`GET /v1/channels`,{}),`channels`).data.value?.channels.filter(e=>e.kind===`email`&&(!t||e.name===t))
;return e(s,{children:n?.map(t=>e(h,{name:t.name,title:t.title},t.name))})}
function h({name:t,title:n}){let r=a(!1)
;return e(`details`,{class:`email-review`,onToggle:({currentTarget:e})=>r.value=e.open,children:[e(`summary`,{children:f(`title`,{title:n})}),r.value&&e(g,{name:t})]})}
function g({name:t,cursor:i}){let c=a(!1)
,u=l(()=>o(`GET /v1/channels/{name}/review`,{path:{name:t},query:{cursor:i},timeoutMs:p}).catch(()=>`failed`),t).data.value
;return!u||u===`failed`?e(`p`,{role:`status`,children:f(u??`loading`)}):e(s,{children:[!i&&e(`p`,{class:`soft`,children:f(u.emails.length>0?`help`:`none`)}),e(`ul`,{children:u.emails.map(({id:r,reason:i,folder:a,received_at:o,from:s,subject:c},l)=>e(`li`,{children:[e(`b`,{children:f(Object.hasOwn(d,i)?i:`unreadable`)}),e(`p`,{dir:`auto`,children:[s,c].filter(Boolean).join(` · `)}),e(`p`,{class:`soft`,children:[o&&n(o),f(`folder`,{folder:a})].filter(Boolean).join(` · `)}),r&&e(_,{name:t,id:r,email:[s,c].filter(Boolean).join(`, `)})]},l))}),u.cursor&&(c.value?e(g,{name:t,cursor:u.cursor}):e(r,{small:!0,onClick:()=>c.value=!0,children:f(`more`)}))]})}
function _({name:t,id:n,email:i}){let l=a(!1)
,{busy:d,error:m,run:h}=c(e=>f(e.status===404?`gone`:`failed`))
,g=async()=>{await o(`POST /v1/channels/{name}/review/{id}/release`,{path:{name:t,id:n},timeoutMs:p}),l.value=!0
}
;return e(s,{children:[e(r,{small:!0,"aria-label":f(`releaseWhat`,{email:i}),"aria-disabled":d.value||l.value,onClick:()=>l.value||h(g),children:f(`release`)}),e(`p`,{role:`status`,children:l.value&&f(`released`)}),e(u,{text:m.value})]})}
export{m as default};