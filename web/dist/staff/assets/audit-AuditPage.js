import{C as e,Dr as t,En as n,Et as r,Gr as i,S as a,Tt as o,Wr as s,Xr as c,Zn as l,_t as u,di as d,ft as f,mt as p,oi as m,pt as h,qr as g,rr as _,s as v,si as y,xr as b,yr as x}from"./shared.js";import{F as S,L as C,i as w,ut as T}from"./words.js";import{t as E}from"./Link.js";import{t as D}from"./Notice.js";import{t as O}from"./Sheet.js";import{i as k}from"./Versions.js";var A=i({"filter.label":`Filters`,"filter.from":`From`,"filter.to":`Until`,"filter.go":`Search`,"filter.clear":`Clear filters`,"filter.order":`The last day must not be before the first.`,time:`Time`,actor:`Who`,action:`Action`,"action.all":`All actions`,object:`Object`,"object.hint":`ID or name`,outcome:`Outcome`,origin:`Origin`,"outcome.requested":`Requested`,"outcome.done":`Done`,"outcome.rejected":`Rejected`,"outcome.unknown":`Unknown`,entries:`Audit entries`,maybeLost:`Number unknown`,lost:`Entries lost: {number}`,loading:`Loading…`,none:`No entry matches.`,noneYet:`No entry matches so far. Older entries have not been searched yet.`,shown:`Entries shown: {number}`,more:`Show older entries`,export:`Export CSV`,level:`The audit log needs storage level 3. Raise it under Settings › Storage.`},{de:()=>s(()=>import(`./audit-de.js`),[],import.meta.url)})
,j={sign_in:`Signed in`,sign_out:`Signed out`,config_change:`Changed the configuration`,view_change:`Changed a shared view`,responses_change:`Changed the standard responses`,response_file_add:`Added a file for responses`,response_import:`Imported standard responses`,account_change:`Changed an account or key`,account_link:`Requested an invitation or reset link`,second_factor_change:`Changed two-step verification`,password_change:`Changed their password`,identity_change:`Changed a single sign-on link`,agent_sign_out:`Signed an agent out everywhere`,agent_state:`Changed an agent's availability`,customer_block:`Blocked a customer`,customer_unblock:`Unblocked a customer`,email_release:`Released an email from spam`,record_amend:`Added a note or tag to an archived conversation`,record_merge:`Merged two conversations`,record_reopen:`Reopened a conversation`,action_run:`Ran an action`,action_approve:`Approved an action`,action_decline:`Declined an action`,action_resolve:`Recorded an action's outcome`,follow_up_reply:`Replied to a follow-up`,follow_up_dismiss:`Dismissed a follow-up`,record_export:`Exported a list of conversations`,statistics_export:`Exported report data`,statistics_rebuild:`Rebuilt the reports`,audit_export:`Exported the audit log`,access_export:`Exported a person's data`,records_export:`Exported an archive`,records_import:`Imported an archive`,records_compare:`Compared an archive`,rules_backtest:`Tested rules on past conversations`,hold_place:`Placed a legal hold`,hold_release:`Released a legal hold`,message_redact:`Redacted a message`,erasure_preview:`Previewed an erasure`,erasure_request:`Requested an erasure`,erasure_certify:`Certified an erasure`,erasure_export:`Exported the erasures`,erasure_replay:`Repeated earlier erasures`,retention_start:`Started to delete expired data`,retention_pass:`Deleted expired data`,retention_confirm_date:`Confirmed the server's date`,cluster_change:`Changed the cluster`,store_verify:`Verified the store`,store_repair:`Repaired the store`,backup_pause:`Started or ended a backup`,backup_record:`Recorded a backup`,repair_record:`Recorded a repair`,encryption_keys_list:`Listed the encryption keys`,encryption_key_add:`Added an encryption key`,encryption_key_remove:`Removed an encryption key`,keys_rotate:`Rotated the signing keys`,drill:`Ran a failover drill`,transcript_read:`Read a transcript`,history_read:`Read a customer's history`,file_read:`Opened a file`,file_delete:`Deleted a file`,record_read:`Opened a conversation`,events_read:`Read a conversation's messages`,record_changes_read:`Listed changed conversations`,record_list:`Listed conversations`,record_search:`Searched conversations`,item_search:`Searched contacts' notes and items`,waits_read:`Listed waiting times`,contact_search:`Searched contacts`,contact_read:`Opened a contact`,contact_create:`Created a contact`,contact_edit:`Edited a contact`,contact_identify:`Linked a conversation to a contact`,contact_merge:`Merged contacts`,contact_split:`Split a contact`,contact_note:`Added a note to a contact`,contact_note_delete:`Deleted a contact's note`,contact_item:`Added an item to a contact`,contact_tags:`Changed a contact's tags`,contact_import:`Imported contacts`,contact_import_preview:`Previewed an import of contacts`,join:`Joined a conversation`,invite:`Invited someone to a conversation`,webhook_replay:`Resent webhook events`,integration_test:`Tested an integration`,admin_request:`Requested admin access`,gap:`Entries were lost`}
,M=i(j,{de:()=>s(()=>import(`./audit-actions-de.js`),[],import.meta.url)})
,N=Object.keys(j)
;function P(e){if(C.value)return e;let n=N.find(t=>t===e)
;return n?M(n):t(e)}
var F=e=>e.replace(/\b([a-z_]+):([^\s,]+)/g,(e,t,n)=>S(t)[`x-kind`]?w({section:t,name:n}):e)
,I=e=>C.value?e:F(k(e)).replace(/\b[\da-f]{8}(?:-[\da-f]{4}){4}([\da-f]{8})\b/g,`…$1`)
;function L(e){if(C.value)return e;let t=new Map
;return e.filter(({node:e,request_id:n,actor:r,action:i,object:a,outcome:o})=>{let s=JSON.stringify([e,n,r,i,a])
,c=t.get(s)??0
;return t.set(s,o===`requested`?Math.max(0,c-1):c+1),o!==`requested`||c===0})}
var R=[`time`,`actor`,`action`,`object`,`outcome`,`origin`]
;function z({entries:e}){let t=new Intl.DateTimeFormat(g.value,{dateStyle:`medium`,timeStyle:`medium`})
;return n(`section`,{class:`audit-entries`,tabIndex:0,"aria-label":A(`entries`),children:n(`table`,{class:`admin-table`,children:[n(`thead`,{children:n(`tr`,{children:R.map(e=>n(`th`,{scope:`col`,children:A(e)},e))})}),n(`tbody`,{children:e.map((e,r)=>n(`tr`,{children:[n(`td`,{children:n(`time`,{dateTime:e.at,children:t.format(new Date(e.at))})}),n(`td`,{children:n(B,{entry:e,by:`actor`})}),n(`td`,{children:n(B,{entry:e,by:`action`})}),n(`td`,{class:`audit-object`,children:[n(B,{entry:e,by:`object`}),e.detail&&n(`p`,{class:`soft small-text`,children:n(`bdi`,{children:I(e.detail)})})]}),n(`td`,{children:n(V,{entry:e})}),n(`td`,{class:`soft small-text`,title:e.request_id,children:[e.address,e.node].filter(Boolean).join(` · `)})]},r))})]})})}
function B({entry:t,by:r}){let i=t[r]
;return i?n(E,{to:{...e.value,[r]:i},children:n(`bdi`,{children:r===`action`?P(i):I(i)})}):null}
function V({entry:{action:e,outcome:t,count:r}}){return e===`gap`?n(`span`,{class:`audit-outcome unknown`,children:r?A(`lost`,{number:r}):A(`maybeLost`)}):n(`span`,{class:`audit-outcome ${t}`,children:[A(`outcome.${t}`),r>1&&` × ${r}`]})}
var H=[`from`,`to`,`actor`,`action`,`object`]
,U=100
,W=20
;function G(e,t){let n=new Date(`${e}T00:00`)
;return n.setDate(n.getDate()+t),Number.isNaN(n.getTime())?e:n.toISOString()}
async function K(e,t){let n={entries:[],cursor:t??null}
;for(let t=0
;t<W;t+=1){let t={limit:U-n.entries.length,...n.cursor&&{cursor:n.cursor}}
,r=await l(`GET /v1/admin/audit`,{query:{...e,...t}})
;if(n.entries.push(...r.entries),n.cursor=r.cursor,!r.cursor||n.entries.length>=U)break}return n}
async function q(e){let t=1.5.toLocaleString().includes(`,`)?`semicolon`:`comma`
,n=new URL(`v1/admin/audit?${new URLSearchParams({...e,format:`csv`,bom:`true`,separator:t})}`,x)
,r=()=>Promise.reject(new b(0))
,i=await fetch(n,{headers:{Authorization:`Bearer ${_.peek()?.token??``}`}}).catch(r)
;if(!i.ok)throw new b(i.status,await i.json().catch(()=>null));return i.blob().catch(r)}
function J(e){return e.code===`level_too_low`?A(`level`):e.code===`malformed_query`&&u(e.detail??``)||p(e)}
function Y(){let t=function(e){let t=Object.fromEntries(H.flatMap(t=>e[t]?[[t,e[t]]]:[]))
;return t.from&&=G(t.from,0),t.to&&=G(t.to,1),t}(e.value)
,r=JSON.stringify(t)
,i=c(0)
,a=f(J)
,s=()=>a.run(async()=>v(await q(t),`audit.csv`))
;return n(O,{title:T(`page.audit`),class:`audit`,actions:n(o,{disabled:a.busy.value,onClick:()=>void s(),children:A(`export`)}),children:[n(X,{isFiltered:Object.keys(t).length>0,onSearch:()=>i.value+=1}),a.error.value&&n(D,{kind:`error`,children:a.error.value}),n(Z,{query:t},`${i.value}${r}`)]})}
function X({isFiltered:t,onSearch:i}){let s=c(!1)
,l=e=>{let t=Object.fromEntries(H.map(t=>[t,String(e.get(t)??``).trim()]))
,{from:n,to:r}=t
;s.value=!!n&&!!r&&r<n,s.value||(a(t,{step:!0}),i())
}
,u=t=>({name:t,defaultValue:e.value[t]??``,autocomplete:`off`,spellcheck:!1})
,f=m(null)
,{action:p=``}=e.value
;y(()=>{f.current?.reset();
let e=f.current?.querySelector(`select`)
;e&&(e.value=p)
},[e.value]);
let h=[...new Set([...N,p])].filter(Boolean).map(e=>({value:e,label:P(e)}))
;return h.sort((e,t)=>e.label.localeCompare(t.label)),n(d,{children:[n(`form`,{ref:f,class:`admin-toolbar`,"aria-label":A(`filter.label`),onSubmit:e=>{e.preventDefault(),l(new FormData(e.currentTarget))
},children:[n(r,{label:A(`filter.from`),type:`date`,min:`1970-01-02`,...u(`from`)}),n(r,{label:A(`filter.to`),type:`date`,min:`1970-01-02`,...u(`to`)}),n(r,{label:A(`actor`),...u(`actor`)}),n(r,{label:A(`action`),name:`action`,emptyLabel:A(`action.all`),choices:h}),n(r,{label:A(`object`),hint:A(`object.hint`),...u(`object`)}),n(o,{type:`submit`,primary:!0,children:A(`filter.go`)}),t&&n(E,{class:`button`,to:{page:`audit`},children:A(`filter.clear`)})]}),s.value&&n(D,{kind:`error`,children:A(`filter.order`)})]})}
function Z({query:e}){let t=h(()=>K(e),``)
,r=c([])
,i=f(J)
,a=t.data.value?[t.data.value,...r.value]:[]
,s=L(a.flatMap(e=>e.entries))
,l=a.at(-1)?.cursor
,u=t=>i.run(async()=>r.value=[...r.value,await K(e,t)])
;if(t.problem.value)return n(D,{kind:`error`,children:J(t.problem.value.details)});let p=A(a.length===0?`loading`:l?`noneYet`:`none`)
;return n(d,{children:[s.length>0&&n(z,{entries:s}),i.error.value&&n(D,{kind:`error`,children:i.error.value}),n(`div`,{class:`row audit-end`,children:[l&&n(o,{onClick:()=>void u(l),children:A(`more`)}),n(`p`,{class:`soft`,role:`status`,children:i.busy.value?A(`loading`):s.length>0?A(`shown`,{number:s.length}):p})]})]})}
export{Y as default};