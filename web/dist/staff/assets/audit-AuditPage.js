import{Br as e,Fr as t,Jn as n,Lr as r,Pr as w,Vn as a,Xr as o,Zr as s,_r as d,at as l,b,c,dr as f,it as p,lr as m,lt as h,ot as g,ti as _,vt as v,x,yn as u,yt as y}from"./shared.js";import{L,P,i,ut as T}from"./words.js";import{t as E}from"./Link.js";import{t as D}from"./Notice.js";import{t as O}from"./PagePane.js";import{i as k}from"./Versions.js";var A=t({"filter.label":`Filters`,"filter.from":`From`,"filter.to":`Until`,"filter.go":`Search`,"filter.clear":`Clear filters`,"filter.order":`The last day must not be before the first.`,time:`Time`,actor:`Who`,action:`Action`,"action.all":`All actions`,object:`Object`,"object.hint":`ID or name`,outcome:`Outcome`,origin:`Origin`,"outcome.requested":`Requested`,"outcome.done":`Done`,"outcome.rejected":`Rejected`,"outcome.unknown":`Unknown`,entries:`Audit entries`,maybeLost:`Number unknown`,lost:`Entries lost: {number}`,loading:`Loading…`,none:`No entry matches.`,noneYet:`No entry matches so far. Older entries have not been searched yet.`,shown:`Entries shown: {number}`,more:`Show older entries`,export:`Export CSV`},{de:()=>w(()=>import(`./audit-de.js`),[],import.meta.url)})
,j={sign_in:`Signed in`,sign_out:`Signed out`,config_change:`Changed the configuration`,view_change:`Changed a shared view`,responses_change:`Changed the standard responses`,response_file_add:`Added a file for responses`,response_import:`Imported standard responses`,account_change:`Changed an account or key`,account_link:`Requested an invitation or reset link`,second_factor_change:`Changed two-step verification`,password_change:`Changed their password`,identity_change:`Changed a single sign-on link`,agent_sign_out:`Signed an agent out everywhere`,agent_state:`Changed an agent's availability`,customer_block:`Blocked a customer`,customer_unblock:`Unblocked a customer`,email_release:`Released an email from spam`,record_amend:`Added a note or tag to an archived conversation`,record_merge:`Merged two conversations`,record_reopen:`Reopened a conversation`,action_run:`Ran an action`,action_approve:`Approved an action`,action_decline:`Declined an action`,action_resolve:`Recorded an action's outcome`,follow_up_reply:`Replied to a follow-up`,follow_up_dismiss:`Dismissed a follow-up`,record_export:`Exported a list of conversations`,statistics_export:`Exported report data`,statistics_rebuild:`Rebuilt the reports`,audit_export:`Exported the audit log`,access_export:`Exported a person's data`,records_export:`Exported an archive`,records_import:`Imported an archive`,records_compare:`Compared an archive`,rules_backtest:`Tested rules on past conversations`,hold_place:`Placed a legal hold`,hold_release:`Released a legal hold`,message_redact:`Redacted a message`,erasure_preview:`Previewed an erasure`,erasure_request:`Requested an erasure`,erasure_certify:`Certified an erasure`,erasure_export:`Exported the erasures`,erasure_replay:`Repeated earlier erasures`,retention_start:`Started to delete expired data`,retention_pass:`Deleted expired data`,retention_confirm_date:`Confirmed the server's date`,cluster_change:`Changed the cluster`,store_verify:`Verified the store`,store_repair:`Repaired the store`,backup_pause:`Started or ended a backup`,backup_record:`Recorded a backup`,repair_record:`Recorded a repair`,encryption_keys_list:`Listed the encryption keys`,encryption_key_add:`Added an encryption key`,encryption_key_remove:`Removed an encryption key`,keys_rotate:`Rotated the signing keys`,drill:`Ran a failover drill`,transcript_read:`Read a transcript`,history_read:`Read a customer's history`,file_read:`Opened a file`,file_delete:`Deleted a file`,record_read:`Opened a conversation`,events_read:`Read a conversation's messages`,record_changes_read:`Listed changed conversations`,record_list:`Listed conversations`,record_search:`Searched conversations`,item_search:`Searched contacts' notes and items`,waits_read:`Listed waiting times`,contact_search:`Searched contacts`,contact_read:`Opened a contact`,contact_create:`Created a contact`,contact_edit:`Edited a contact`,contact_identify:`Linked a conversation to a contact`,contact_merge:`Merged contacts`,contact_split:`Split a contact`,contact_note:`Added a note to a contact`,contact_note_delete:`Deleted a contact's note`,contact_item:`Added an item to a contact`,contact_tags:`Changed a contact's tags`,contact_import:`Imported contacts`,contact_import_preview:`Previewed an import of contacts`,join:`Joined a conversation`,invite:`Invited someone to a conversation`,webhook_replay:`Resent webhook events`,integration_test:`Tested an integration`,admin_request:`Requested admin access`,gap:`Entries were lost`}
,M=t(j,{de:()=>w(()=>import(`./audit-actions-de.js`),[],import.meta.url)})
,N=Object.keys(j)
;function C(e){if(L.value)return e;let t=N.find(t=>t===e)
;return t?M(t):d(e)}
var F=e=>L.value?e:k(e).replace(/\b([a-z_]+):([^\s,]+)/g,(e,t,n)=>P(t)[`x-kind`]?i({section:t,name:n}):e).replace(/\b[\da-f]{8}(?:-[\da-f]{4}){4}([\da-f]{8})\b/g,`…$1`)
,I=[`time`,`actor`,`action`,`object`,`outcome`,`origin`]
;function S({entries:e}){let t=new Intl.DateTimeFormat(r.value,{dateStyle:`medium`,timeStyle:`medium`})
;return u(`section`,{class:`audit-entries`,tabIndex:0,"aria-label":A(`entries`),children:u(`table`,{class:`admin-table`,children:[u(`thead`,{children:u(`tr`,{children:I.map(e=>u(`th`,{scope:`col`,children:A(e)},e))})}),u(`tbody`,{children:e.map((e,n)=>u(`tr`,{children:[u(`td`,{children:u(`time`,{dateTime:e.at,children:t.format(new Date(e.at))})}),u(`td`,{children:u(R,{entry:e,by:`actor`})}),u(`td`,{children:u(R,{entry:e,by:`action`})}),u(`td`,{class:`audit-object`,children:[u(R,{entry:e,by:`object`}),e.detail&&u(`p`,{class:`soft small-text`,children:u(`bdi`,{children:F(e.detail)})})]}),u(`td`,{children:u(z,{entry:e})}),u(`td`,{class:`soft small-text`,title:e.request_id,children:[e.address,e.node].filter(Boolean).join(` · `)})]},n))})]})})}
function R({entry:e,by:t}){let n=e[t]
;return n?u(E,{to:{...x.value,[t]:n},children:u(`bdi`,{children:t===`action`?C(n):F(n)})}):null}
function z({entry:{action:e,outcome:t,count:n}}){return e===`gap`?u(`span`,{class:`audit-outcome unknown`,children:n?A(`lost`,{number:n}):A(`maybeLost`)}):u(`span`,{class:`audit-outcome ${t}`,children:[A(`outcome.${t}`),n>1&&` × ${n}`]})}
var B=[`from`,`to`,`actor`,`action`,`object`]
,V=100
,H=20
;function U(e,t){let n=new Date(`${e}T00:00`)
;return n.setDate(n.getDate()+t),Number.isNaN(n.getTime())?e:n.toISOString()}
async function W(e,t){let n={entries:[],cursor:t??null}
;for(let t=0
;t<H;t+=1){let t={limit:V-n.entries.length,...n.cursor&&{cursor:n.cursor}}
,r=await a(`GET /v1/admin/audit`,{query:{...e,...t}})
;if(n.entries.push(...r.entries),n.cursor=r.cursor,!r.cursor||n.entries.length>=V)break}return n}
async function G(e){let t=1.5.toLocaleString().includes(`,`)?`semicolon`:`comma`
,r=new URL(`v1/admin/audit?${new URLSearchParams({...e,format:`csv`,bom:`true`,separator:t})}`,m)
,w=()=>Promise.reject(new f(0))
,a=await fetch(r,{headers:{Authorization:`Bearer ${n.peek()?.token??``}`}}).catch(w)
;if(!a.ok)throw new f(a.status,await a.json().catch(()=>null));return a.blob().catch(w)}
function K(e){return e.code===`malformed_query`&&h(e.detail??``)||g(e)}
function q(){let t=function(e){let t=Object.fromEntries(B.flatMap(t=>e[t]?[[t,e[t]]]:[]))
;return t.from&&=U(t.from,0),t.to&&=U(t.to,1),t}(x.value)
,n=JSON.stringify(t)
,r=e(0)
,w=p(K)
;return u(O,{title:T(`page.audit`),class:`audit`,actions:u(v,{disabled:w.busy.value,onClick:()=>void w.run(async()=>c(await G(t),`audit.csv`)),children:A(`export`)}),children:[u(J,{isFiltered:Object.keys(t).length>0,onSearch:()=>r.value+=1}),w.error.value&&u(D,{kind:`error`,children:w.error.value}),u(Y,{query:t},`${r.value}${n}`)]})}
function J({isFiltered:t,onSearch:n}){let r=e(!1)
,w=e=>{let t=Object.fromEntries(B.map(t=>[t,String(e.get(t)??``).trim()]))
,{from:w,to:a}=t
;r.value=!!w&&!!a&&a<w,r.value||(b(t,{step:!0}),n())
}
,a=e=>({name:e,defaultValue:x.value[e]??``,autocomplete:`off`,spellcheck:!1})
,d=o(null)
,{action:l=``}=x.value
;s(()=>{d.current?.reset();
let e=d.current?.querySelector(`select`)
;e&&(e.value=l)
},[x.value]);
let c=[...new Set([...N,l])].filter(Boolean).map(e=>({value:e,label:C(e)}))
;return c.sort((e,t)=>e.label.localeCompare(t.label)),u(_,{children:[u(`form`,{ref:d,class:`admin-toolbar`,"aria-label":A(`filter.label`),onSubmit:e=>{e.preventDefault(),w(new FormData(e.currentTarget))
},children:[u(y,{label:A(`filter.from`),type:`date`,min:`1970-01-02`,...a(`from`)}),u(y,{label:A(`filter.to`),type:`date`,min:`1970-01-02`,...a(`to`)}),u(y,{label:A(`actor`),...a(`actor`)}),u(y,{label:A(`action`),name:`action`,emptyLabel:A(`action.all`),choices:c}),u(y,{label:A(`object`),hint:A(`object.hint`),...a(`object`)}),u(v,{type:`submit`,primary:!0,children:A(`filter.go`)}),t&&u(E,{class:`button`,to:{page:`audit`},children:A(`filter.clear`)})]}),r.value&&u(D,{kind:`error`,children:A(`filter.order`)})]})}
function Y({query:t}){let n=l(()=>W(t),``)
,r=e([])
,w=p(K)
,a=n.data.value?[n.data.value,...r.value]:[]
,o=function(e){if(L.value)return e;let t=new Map
;return e.filter(({node:e,request_id:n,actor:r,action:w,object:a,outcome:o})=>{let s=JSON.stringify([e,n,r,w,a])
,d=t.get(s)??0
;return t.set(s,o===`requested`?Math.max(0,d-1):d+1),o!==`requested`||d===0})}(a.flatMap(e=>e.entries))
,s=a.at(-1)?.cursor
;if(n.problem.value)return u(D,{kind:`error`,children:K(n.problem.value.details)});let d=A(a.length===0?`loading`:s?`noneYet`:`none`)
;return u(_,{children:[o.length>0&&u(S,{entries:o}),w.error.value&&u(D,{kind:`error`,children:w.error.value}),u(`div`,{class:`row audit-end`,children:[s&&u(v,{onClick:()=>void(e=>w.run(async()=>r.value=[...r.value,await W(t,e)]))(s),children:A(`more`)}),u(`p`,{class:`soft`,role:`status`,children:w.busy.value?A(`loading`):o.length>0?A(`shown`,{number:o.length}):d})]})]})}
export{q as default};