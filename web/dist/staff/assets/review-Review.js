import{En as e,Hr as t,Jn as n,Tt as r,Vr as i,ci as a,ft as o,jr as s,pt as c,qr as l,vt as u}from"./shared.js";var d={title:`Check for spam and unreadable email: {title}`,help:`A supervisor can release email that is not spam. Open the rest in a mail program, and move or delete it there.`,none:`There is nothing to check.`,loading:`Checking the mailbox…`,failed:`The mailbox cannot be reached. Try again later.`,more:`Show older email`,folder:`Folder: {folder}`,release:`Release`,releaseWhat:`Release {email}`,released:`Released. It will arrive like a new email.`,gone:`It is no longer in this folder.`,spam:`Its sender was marked as spam`,junk:`Sorted out by the mail server`,too_large:`Larger than 40 MB`,too_complex:`Too many parts`,malformed:`Damaged`,unreadable:`Damaged, or too many parts`,no_sender:`No sender address`,own_address:`Sent from your own address`,unknown_bounce:`Delivery report for an unknown email, or for a Cc or Bcc of a completed conversation`,fatal:`Set aside, because the server stopped twice while reading it. Find it by its time of arrival.`,rejected:`Could not be stored`,unavailable:`The mail server cannot open it`}
,f=t(d,{de:()=>i(()=>import(`./review-de.js`),[],import.meta.url)})
,p=3e4
;function m({name:t}){let r=c(()=>n(`GET /v1/channels`,{}),`channels`).data.value?.channels.filter(e=>e.kind===`email`&&(!t||e.name===t))
;return e(a,{children:r?.map(t=>e(h,{name:t.name,title:t.title},t.name))})}
function h({name:t,title:n}){let r=l(!1)
;return e(`details`,{class:`email-review`,onToggle:({currentTarget:e})=>r.value=e.open,children:[e(`summary`,{children:f(`title`,{title:n})}),r.value&&e(g,{name:t})]})}
function g({name:t,cursor:i}){let o=l(!1)
,u=c(()=>n(`GET /v1/channels/{name}/review`,{path:{name:t},query:{cursor:i},timeoutMs:p}).catch(()=>`failed`),t).data.value
;return!u||u===`failed`?e(`p`,{role:`status`,children:f(u??`loading`)}):e(a,{children:[!i&&e(`p`,{class:`soft`,children:f(u.emails.length>0?`help`:`none`)}),e(`ul`,{children:u.emails.map(({id:n,reason:r,folder:i,received_at:a,from:o,subject:c},l)=>e(`li`,{children:[e(`b`,{children:f(Object.hasOwn(d,r)?r:`unreadable`)}),e(`p`,{dir:`auto`,children:[o,c].filter(Boolean).join(` · `)}),e(`p`,{class:`soft`,children:[a&&s(a),f(`folder`,{folder:i})].filter(Boolean).join(` · `)}),n&&e(_,{name:t,id:n,email:[o,c].filter(Boolean).join(`, `)})]},l))}),u.cursor&&(o.value?e(g,{name:t,cursor:u.cursor}):e(r,{small:!0,onClick:()=>o.value=!0,children:f(`more`)}))]})}
function _({name:t,id:i,email:s}){let c=l(!1)
,{busy:d,error:m,run:h}=o(e=>f(e.status===404?`gone`:`failed`))
,g=async()=>{await n(`POST /v1/channels/{name}/review/{id}/release`,{path:{name:t,id:i},timeoutMs:p}),c.value=!0
}
;return e(a,{children:[e(r,{small:!0,"aria-label":f(`releaseWhat`,{email:s}),"aria-disabled":d.value||c.value,onClick:()=>c.value||h(g),children:f(`release`)}),e(`p`,{role:`status`,children:c.value&&f(`released`)}),e(u,{text:m.value})]})}
export{m as default};