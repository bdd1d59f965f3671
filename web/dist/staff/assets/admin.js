const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./import-ImportPage.js`,`./shared.js`,`./shared.css`,`./words.js`,`./Notice.js`,`./Sheet.js`,`./NewEntry.js`,`./Link.js`,`./ImportPage.css`,`./audit-AuditPage.js`,`./Versions.js`,`./Loaded.js`,`./Fold.js`,`./Consequences.js`,`./Copy.js`,`./Versions.css`,`./AuditPage.css`,`./privacy-PrivacyPage.js`,`./labels.js`,`./PrivacyPage.css`,`./accounts-Account.js`,`./LinkResult.js`,`./Account.css`,`./accounts-Invite.js`,`./Invite.js`,`./review-Review.js`,`./Review.css`,`./flow-FlowEditor.js`,`./Fields.js`,`./Fields.css`,`./catalog.js`,`./templates.js`,`./Tile.js`,`./Tile.css`,`./edit.js`,`./FlowEditor.css`,`./channel-ChannelSetup.js`,`./EntryForm.js`,`./providers.js`,`./Advice.js`,`./ChannelSetup.css`,`./service-ServicePage.js`,`./Preview.js`,`./Preview.css`,`./setup-Checklist.js`,`./progress.js`,`./Checklist.css`,`./flow-FlowTemplates.js`,`./channel-ChannelTiles.js`,`./channels.js`,`./talk.js`,`./talk.css`,`./channels.css`]))=>i.map(i=>d[i])
;import{$r as e,C as t,Cn as n,En as r,Fr as i,J as a,Mt as o,Nr as s,Or as c,Q as l,R as u,S as d,Sn as f,Tt as p,Ur as m,Ut as h,Vt as g,Wt as _,X as ee,Xn as v,Xt as te,Yr as y,Z as ne,_n as re,ai as ie,an as ae,cn as oe,di as se,en as ce,er as b,ft as x,ir as le,jt as ue,k as S,li as C,mn as de,ni as et,nr as tt,oi as nt,pt as w,qr as rt,si as it,sn as at,ui as T,ut as ot,vn as st,vt as ct,wr as lt,yr as ut,yt as dt}from"./shared.js";import{a as en,c as tn,i as nn,l as rn,n as an,o as on,r as sn,s as cn,t as ln,u as un}from"./Versions.js";import{A as dn,C as er,D as E,E as D,F as tr,I as O,N as k,O as nr,P as A,R as rr,T as j,U as ir,X as ar,_ as M,a as N,b as P,c as F,ct as or,d as I,f as sr,g as cr,i as L,j as R,k as lr,l as z,lt as B,q as ur,r as V,s as dr,st as ei,t as ti,u as ni,w as ri,x as ii,z as ai}from"./words.js";import{a as H,i as oi,n as si,r as ci,t as U}from"./Link.js";import{t as W}from"./Loaded.js";import{t as G}from"./Notice.js";import{t as K}from"./Sheet.js";import{n as li,r as ui,t as di}from"./EntryForm.js";import{a as ea,i as ta,n as na,o as ra,r as ia,s as aa}from"./Fold.js";import{n as q,t as J}from"./Advice.js";import{n as oa}from"./Copy.js";import{c as sa,f as ca,n as la,s as ua}from"./Fields.js";import{n as da,t as eo}from"./catalog.js";import{n as to}from"./progress.js";import{t as no}from"./NewEntry.js";var ro=[{name:`import`,title:`page.import`,load:()=>m(()=>import(`./import-ImportPage.js`),__vite__mapDeps([0,1,2,3,4,5,6,7,8]),import.meta.url)},{name:`audit`,title:`page.audit`,load:()=>m(()=>import(`./audit-AuditPage.js`),__vite__mapDeps([9,1,2,3,7,4,5,10,11,12,13,14,15,16]),import.meta.url)},{name:`privacy`,title:`page.privacy`,load:()=>m(()=>import(`./privacy-PrivacyPage.js`),__vite__mapDeps([17,1,2,3,5,4,18,10,7,11,12,13,14,15,19]),import.meta.url)}]
,io=q(()=>m(()=>import(`./accounts-Account.js`),__vite__mapDeps([20,1,2,3,21,14,22]),import.meta.url))
,ao=q(()=>m(()=>import(`./accounts-Invite.js`),__vite__mapDeps([23,24,1,2,3,21,14]),import.meta.url))
;function oo({agent:e}){return r(T,{children:[r(io,{agent:e}),!j.value&&r(so,{agents:[e]}),r(co,{agent:e})]})}
function so({agents:e,onDone:t}){let n=y(!1)
,i=y(null)
,{busy:a,error:o,run:s}=x(N)
,c={count:e.length,name:e[0]??``}
,l=async()=>{let t={"If-Match":String(M.peek()),"Idempotency-Key":lt()}
,n=await dn(le(`POST /v1/admin/config/password-resets`,{header:t,body:{agents:e},timeoutMs:cr}))
;i.value=n.passwords,lr(n.version)
}
,u=()=>{i.value&&t?.(),n.value=!1,i.value=null
}
,[d,f]=i.value??[]
;return r(T,{children:[r(p,{small:!0,onClick:()=>n.value=!0,children:B(`agent.reset`,c)}),n.value&&r(dt,{title:B(`agent.reset`,c),action:i.value?void 0:B(`agent.resetNow`),disabled:a.value,error:o.value,onSubmit:()=>void s(l),onClose:u,children:[r(`p`,{role:`status`,children:B(i.value?`agent.resetDone`:`agent.resetExplain`,c)}),d&&!f&&r(oa,{text:d.password,label:B(`agent.temporary`)}),f&&r(p,{icon:h,onClick:()=>function(e){let t=e.map(({name:e,password:t})=>`${e.replace(/^[+@-]/,`'$&`)},${t}\r
`)
,n=URL.createObjectURL(new Blob([`name,password\r
`,...t],{type:`text/csv`}))
;Object.assign(document.createElement(`a`),{href:n,download:`passwords.csv`}).click(),setTimeout(()=>URL.revokeObjectURL(n),6e4)
}(i.value??[]),children:B(`agent.download`)})]})]})}
function co({agent:e}){let t=y(`closed`)
,{busy:n,error:i,run:a}=x(N)
,o=async()=>{await le(`POST /v1/admin/agents/{agent}/sign-out`,{path:{agent:e}}),t.value=`done`
}
;return r(T,{children:[r(p,{small:!0,onClick:()=>t.value=`asking`,children:B(`agent.signOut`)}),t.value!==`closed`&&r(dt,{title:B(`agent.signOut`),action:t.value===`asking`?B(`agent.signOutNow`):void 0,disabled:n.value,error:i.value,onSubmit:()=>void a(o),onClose:()=>t.value=`closed`,children:r(`p`,{role:`status`,children:B(t.value===`asking`?`agent.signOutExplain`:`agent.signOutDone`,{name:e})})})]})}
var lo=q(()=>m(()=>import(`./review-Review.js`),__vite__mapDeps([25,1,2,26]),import.meta.url))
,uo=15e3
,es=20
,Y=new ot(async()=>(await v(`GET /v1/admin/integrations`,{})).integrations)
,ts=e(()=>Y.data.value?.filter(({status:e})=>e===`failing`).length??0)
;function ns(){return r(K,{title:B(`page.integrations`),children:r(W,{resource:Y,children:e=>e.length===0?r(`p`,{children:B(`health.none`)}):e.map(e=>{let{kind:t,name:n}=e
;return r(`div`,{class:`admin-status admin-rows`,children:[r(`h2`,{children:r(U,{to:D(t)?{section:t}:{section:t,name:n},children:L({section:t,name:n===t?``:n})})}),r(is,{integration:e})]},`${t} ${n}`)})})})}
function rs({section:e,name:t}){let n=(Y.data.value??[]).filter(n=>n.kind===e&&(!t||n.name===t))
;return n.length===0?null:r(`section`,{class:`admin-status admin-rows`,"aria-label":B(`health.title`),children:[n.map(t=>r(is,{integration:t,isNamed:e===`push`},t.name)),e===`channel`&&r(ss,{name:t}),e===`channel`&&r(lo,{name:t}),(e===`channel`||e===`webhook`)&&r(ls,{name:t})]})}
function is({integration:{kind:e,name:t,status:n,nodes:i},isNamed:a}){let o=y(null)
,{busy:s,error:c,run:l}=x(N)
,u=async()=>{o.value=null,o.value=await v(`POST /v1/admin/integrations/{kind}/{name}/test`,{path:{kind:e,name:t},timeoutMs:cr}),Y.load()
}
;return r(T,{children:[r(`div`,{class:`row`,children:[r(`b`,{class:n===`failing`?`failing`:``,children:[a&&`${t}: `,B(`health.${n}`)]}),r(p,{small:!0,"aria-disabled":s.value,"aria-label":B(`health.testLabel`,{name:t}),onClick:()=>void l(u),children:B(`health.test`)})]}),i.map(t=>r(as,{section:e,...t},t.node)),r(`div`,{role:`status`,children:s.value?B(`health.testing`):o.value&&r(os,{section:e,...o.value})}),r(ct,{text:c.value})]})}
function as({node:e,last_success_at:t,last_error:n,circuit_open:i,section:a}){let o=[e,i&&B(`health.open`),t&&B(`health.success`,{time:s(t)}),n&&B(`health.error`,{time:s(n.at)})]
;return r(`p`,{class:`soft`,children:[o.filter(Boolean).join(` · `),` `,n&&r(T,{children:[`(`,r(J,{section:a,text:n.detail}),`)`]})]})}
function os({stage:e,duration_ms:t,detail:n,findings:i,section:a}){return r(G,{kind:e?`warning`:`info`,children:[e?B(`health.stage.${e}`):B(`health.passed`,{time:t}),` `,r(J,{section:a,text:n}),r(`ul`,{class:`admin-words`,children:i.map(({text:e,fix:t})=>r(`li`,{children:[r(J,{text:e}),` `,t&&r(J,{text:t})]},e))})]})}
function ss({name:e}){let t=or(()=>v(`GET /v1/channels`,{}),uo,M.value).data.value?.channels.find(t=>t.name===e)
;return t?r(cs,{...t}):null}
function cs({status:e,last_received_at:t,last_bad_signature_at:n,last_error:i}){return r(T,{children:[e!==`ok`&&r(G,{kind:`warning`,children:[B(`channel.${e}`),`. `,i&&r(J,{text:i.detail}),` `,i?.fix&&r(J,{text:i.fix})]}),t&&r(`p`,{class:`soft`,children:B(`channel.received`,{time:s(t)})}),n&&r(`p`,{class:`soft`,children:B(`channel.badSignature`,{time:s(n)})})]})}
function ls({name:e}){let t=y(!1)
;return r(T,{children:[r(p,{small:!0,"aria-expanded":t.value,onClick:()=>t.value=!t.value,children:B(`failed.title`)}),t.value&&r(us,{name:e})]})}
function us({name:e}){let t=w(()=>v(`GET /v1/records`,{query:{undelivered:e,limit:es}}),e)
;return t.problem.value?.status===403?r(`p`,{children:B(`failed.forbidden`)}):r(W,{resource:t,children:({records:e,cursor:t})=>r(T,{children:[e.length===0&&r(`p`,{children:B(`failed.none`)}),r(`ul`,{class:`admin-words`,children:e.map(({session:e,service:t,started:n})=>r(`li`,{children:r(`a`,{href:ne({view:`all`,open:e}),children:`${s(n)} · ${t}`})},e))}),t&&e.length>0&&r(`p`,{class:`soft`,children:B(`failed.newest`,{count:e.length})})]})})}
var X=30
;function ds({section:e,name:t}){let i=H()
,a=it()
,o=y(``)
,s=P(`agent`)>X
,c=w(()=>da(`agent`,{q:o.peek()||(P(`agent`)>X?t:``),limit:X}),t,`${M} ${o}`)
,l=({values:t},n=`${e}s`)=>ur(t[n]).map(String)
,u=e=>l(e,`roles`).some(e=>/^(agent|bot)$/i.test(e))
,d=eo(c.data.value??[],i.entries.value)(`agent`)
,f=e===`queue`?d.filter(u):d
,p=e=>l(e).includes(t)
,m=n=>i.put(n,{...n.values,[`${e}s`]:ca(l(n),t)})
,h=c.data.value&&!s&&P(`sign_in`)===0&&!f.some(p)
,g=B(`members.${e}`)
;return r(`div`,{class:`admin-fields`,children:r(`div`,{class:`admin-field`,role:`group`,"aria-labelledby":a,"aria-describedby":`${a}-notes`,children:[r(`span`,{class:`name`,id:a,children:g}),r(`div`,{children:[r(`div`,{class:`control admin-rows`,children:[s&&r(ua,{label:B(`members.search`),onSearch:e=>o.value=e}),r(W,{resource:c,children:()=>r(`div`,{class:`admin-checks`,children:f.map(e=>r(sa,{checked:p(e),onToggle:()=>m(e),children:[e.title,f.some(t=>t!==e&&t.title===e.title)&&` (${e.name})`]},e.name))})})]}),r(`div`,{class:`admin-notes`,id:`${a}-notes`,children:[h&&r(`p`,{class:`warning`,children:[r(n,{size:`small`}),` `,B(`members.none`)]}),r(`p`,{children:[r(ia,{text:B(`members.${e}.about`),lang:document.documentElement.lang}),` `,s&&B(`members.more`,{count:X})]})]})]})]})})}
var ec=5
;function tc(){let e=cn()
,t=w(()=>nr(`service`,{limit:ec,cursor:e.cursors.peek().at(-1)}),``,`${M} ${e.cursor}`)
;return r(T,{children:[r(W,{resource:t,children:({version:e,entries:t})=>t.map(({name:t,values:n})=>{let i={section:`service`,name:t,version:e,base:n}
;return r(`div`,{class:`admin-status admin-rows`,role:`group`,"aria-label":L(i),children:[r(`h2`,{dir:`auto`,children:L(i)}),r(di,{stored:i,only:[`keep`]})]},t)})}),r(on,{pages:e,next:t.data.value?.cursor}),r(`h2`,{children:B(`retention.other`)})]})}
var nc=q(()=>m(()=>import(`./flow-FlowEditor.js`),__vite__mapDeps([27,1,2,28,3,12,7,29,30,4,31,32,33,34,6,35]),import.meta.url))
,rc=q(()=>m(()=>import(`./channel-ChannelSetup.js`),__vite__mapDeps([36,1,2,7,3,4,37,28,12,29,38,14,39,5,30,11,40]),import.meta.url))
,ic=q(()=>m(()=>import(`./service-ServicePage.js`),__vite__mapDeps([41,1,2,28,3,12,7,29,37,11,4,6,30,34,31,42,14,43]),import.meta.url))
;function ac({section:e,name:t}){let n=H()
,i={section:e,name:t}
,a=ui(i)
,o=a.data.value
,s=n.find(i)
,c=s?s.values:o?.base
,l=()=>{o&&n.put(o,void 0),t&&!o?.base&&si({section:e})
}
,u=[`unit`,`privacy`].includes(e)&&ri.value
,d=e===`accounts`&&o?.base?.encryption_key!==void 0
,f=c&&!u&&!d&&r(T,{children:[e===`agent`&&o?.base&&r(oo,{agent:t}),r(p,{small:!0,bare:!0,onClick:l,children:B(t?`entry.delete`:`entry.remove`)})]})
;return r(K,{title:t?V(s??o??i):I(e),parent:t&&r(U,{to:{section:e},children:I(e)}),actions:f,children:[!t&&r(na,{section:e,path:[],schema:A(e)}),e===`privacy`&&r(tc,{}),r(W,{resource:a,children:e=>r(oc,{stored:e})})]})}
function oc({stored:e}){let t=H()
,{section:n,name:i}=e
,a=t.find(e)
,{base:o}=a??e
,s=a?a.values:o
,c=li(t,e)
;if(!s)return r(sc,{stored:e});if(n===`flow`)return r(nc,{stored:e,values:s,...c});let l=r(T,{children:[e.base&&r(rs,{section:n,name:i}),c.errors.filter(({key:e})=>!e).map(({message:e})=>r(G,{kind:`error`,children:r(ia,{text:e,section:n,name:i})},e))]})
;return n===`channel`?r(rc,{stored:e,values:s,status:l}):r(T,{children:[l,(n===`queue`||n===`unit`&&!ri.value)&&r(ds,{section:n,name:i}),n===`service`?r(ic,{stored:e,values:s}):r(di,{stored:e})]})}
function sc({stored:e}){let t=H()
,n=t.find(e)!==void 0
;return e.name&&!n?r(`p`,{children:B(`entry.missing`,{name:e.name})}):r(`div`,{class:`admin-rows`,children:[r(`p`,{children:B(n?`entry.deleted`:`entry.notSetUp`)}),r(p,{onClick:()=>n?t.revert(e,[]):t.put(e,{}),children:B(n?`entry.keep`:`entry.setUp`)})]})}
var cc=[{name:`home`,Icon:g,ids:[`page:`]},{name:`chat`,Icon:o,ids:[`service`,`hours`,`push`,`service_defaults`]},{name:`channels`,Icon:at,ids:[`channel`,`mail`,`messaging`]},{name:`team`,Icon:ae,ids:[`agent`,`page:import`,`accounts`,`sign_in`]},{name:`routing`,Icon:st,ids:[`queue`,`skill`,`workbin`,`routing`]},{name:`automation`,Icon:ue,ids:[`flow`,`bot`,`model`]},{name:`content`,Icon:re,ids:[`tag`,`link:articles`,`knowledge`,`link:responses`]},{name:`integrations`,Icon:te,ids:[`page:integrations`,`webhook`,`key`,`crm_link`,`gms`]},{name:`privacy`,Icon:f,ids:[`privacy`,`page:privacy`,`mask`,`page:audit`]},{name:`settings`,Icon:de,ids:[`page:versions`,`unit`,`contacts`,`reports`,`storage`]}]
;function lc(){let e=(e,t)=>({id:`page:${e}`,title:B(t),to:e?{page:e}:{}})
;return[...(k.data.value?.[`x-order`]??[]).map(e=>({id:e,title:I(e),to:{section:e}})),...ro.map(({name:t,title:n})=>e(t,n)),e(``,`page.home`),e(`versions`,`page.versions`),e(`integrations`,`page.integrations`),{id:`link:articles`,title:B(`nav.articles`),to:{},href:`${l(`responses`)}?tab=articles`},{id:`link:responses`,title:B(`nav.responses`),to:{},href:l(`responses`)}]}
function Z(){let e=lc()
,t=cc.flatMap(({ids:e})=>e)
;return cc.map(({name:n,Icon:r,ids:i})=>{let a=n===`settings`?e.filter(({id:e})=>!t.includes(e)):[]
;return{name:n,Icon:r,places:[...i.flatMap(t=>e.filter(e=>e.id===t)),...a]}})}
function Q({id:e}){let{page:n=``,section:r}=t.value
;return e===(n||!r?`page:${n}`:r)}
var uc=q(()=>m(()=>import(`./setup-Checklist.js`),__vite__mapDeps([44,1,2,3,7,11,4,13,12,28,29,6,45,24,21,14,42,43,46]),import.meta.url))
;function dc(){let e=M.value
,t=w(async()=>e>1?en(e):null,String(e)).data.value
,n=!j.value&&P(`service`)>0
,i=n?to.value!==null:!j.value
,a=r(p,{small:!0,bare:!0,onClick:()=>to.value=i?null:`team`,children:B(i?`home.hide`:`home.show`)})
;return r(K,{title:B(i?`home.steps`:`page.home`),actions:n&&a,children:[E.value<4&&r(G,{kind:`warning`,children:[B(E.value<3?`level.low`:`level.previous`),` `,r(U,{to:{section:`storage`},children:I(`storage`)})]}),t&&r(ln,{detail:t}),r(i?uc:el,{}),t&&!i&&r(T,{children:[r(`h2`,{children:B(`home.latest`)}),r(`p`,{children:[r(U,{to:{page:`versions`,version:String(e)},children:B(`versions.number`,{version:e})}),` `,r(`span`,{class:`soft`,children:[nn(t.author),t.note].filter(Boolean).join(` · `)})]}),r(un,{changes:t.changes,count:t.change_count})]})]})}
function el(){return r(`ul`,{class:`admin-tasks`,children:Z().map(({name:e,Icon:t,places:[n]})=>e!==`home`&&n&&r(`li`,{children:r(U,{to:n.to,children:[r(t,{size:`large`}),r(`b`,{children:B(`area.${e}`)}),r(`span`,{class:`soft`,children:B(`area.${e}.about`)})]})},e))})}
var tl={flow:q(()=>m(()=>import(`./flow-FlowTemplates.js`),__vite__mapDeps([47,1,2,30,3,7,32,33,6,31]),import.meta.url)),channel:q(()=>m(()=>import(`./channel-ChannelTiles.js`),__vite__mapDeps([48,1,2,49,50,51,52,30,3,7,32,33,6,38]),import.meta.url))}
,nl=10
,rl=({base:e,values:t})=>B(t?e?`state.changed`:`state.new`:`state.deleted`)
;function il({section:e}){let n=H()
,i=y(``)
,a=y(!1)
,o=y([])
,s=cn()
,c=w(()=>nr(e,{q:i.peek(),cursor:s.cursors.peek().at(-1)}),e,JSON.stringify([M.value,i.value,s.cursor]))
,l=n.entries.value.filter(t=>t.section===e&&!t.base)
,{field:u}=t.value
,f=c.data.value?.total===1&&l.length===0&&!i.value&&c.data.value.entries[0]?.name
;C(()=>{u&&f&&d({name:f})
},[u,f]);
let m=e===`agent`&&!j.value
,h=e=>{s.cursors.value=[],i.value=e
}
,g=tl[e]
,_=!g||i.value!==``||P(e)>nl
,ee=!g&&r(p,{small:!0,icon:oe,onClick:()=>a.value=!0,children:B(`list.new`)})
;return r(K,{title:I(e),actions:r(T,{children:[ee,e===`agent`&&r(ao,{primary:!0})]}),children:[r(na,{section:e,path:[],schema:A(e)}),u&&r(G,{children:B(`list.choose`,{label:z(e,u.split(`.`))})}),_&&r(`div`,{class:`row wrap admin-search`,children:[r(ua,{label:B(`list.search`),onSearch:h}),r(`span`,{class:`soft grow`,role:`status`,children:c.data.value&&B(`list.count`,{count:c.data.value.total})}),o.value.length>0&&r(so,{agents:o.value,onDone:()=>o.value=[]})]}),r(W,{resource:c,children:({entries:t})=>{let n=[...l.filter(({name:e})=>!t.some(t=>t.name===e)),...t]
;return n.length===0?_&&r(`p`,{children:B(i.value?`list.noMatch`:`list.empty`)}):r(al,{section:e,rows:n,selected:m?o:void 0})}}),r(on,{pages:s,next:c.data.value?.cursor}),g&&r(g,{}),a.value&&r(no,{section:e,onClose:()=>a.value=!1})]})}
function al({section:e,rows:n,selected:i}){let a=H()
,o=ii(e)
,s=la(o,ir(o,void 0)).filter(({name:t})=>!F(e,[t]))
,{field:c}=t.value
,l=n.map(({name:e})=>e)
,u=new Set(i?.value)
,d=l.every(e=>u.has(e))
;return r(`table`,{class:`admin-table admin-entries`,children:[r(`thead`,{children:r(`tr`,{children:[i&&r(`td`,{children:r(`input`,{type:`checkbox`,"aria-label":B(`list.selectAll`),checked:d,onChange:()=>{let e=[...u].filter(e=>!l.includes(e))
;i&&(i.value=d?e:[...e,...l])
}})}),r(`th`,{children:B(`list.name`)}),s.map(({name:t})=>r(`th`,{children:z(e,[t])},t))]})}),r(`tbody`,{children:n.map(({name:t,values:n})=>{let o=a.find({section:e,name:t})
;return r(`tr`,{children:[i&&r(`td`,{children:r(`input`,{type:`checkbox`,"aria-label":B(`list.select`,{name:t}),checked:u.has(t),onChange:()=>i.value=ca(i.value,t)})}),r(`th`,{scope:`row`,children:[r(U,{to:{section:e,name:t,...c&&{field:c}},children:V(o??{section:e,name:t,values:n})}),` `,o&&r(`span`,{class:`chip`,children:rl(o)}),e===`agent`&&r(`p`,{class:`soft small-text`,children:[...new Set([t,n?.email??t])].join(` · `)})]}),s.map(({name:e,schema:t})=>{let i=ar(o?.values??n,e)??ai(t)
;return r(`td`,{children:i===void 0?``:sr(t,i)},e)})]},t)})})]})}
var ol={unit:`business units divisions departments subsidiary tenants Geschäftsbereich Einheiten Abteilung Mandant`,queue:`departments groups Abteilung Gruppe`,workbin:`workbins snoozed parked`,flow:`menu buttons workflow chatbot Menü`,agent:`users staff colleagues invite Benutzer Mitarbeiter einladen`,hours:`business working office schedule Geschäftszeiten`,service:`website snippet embed install code Webseite einbinden`,channel:`WhatsApp Telegram SMS Twilio Facebook Messenger Instagram WeChat Apple mailbox Postfach`,"page:privacy":`erase forget remove delete customer GDPR Kunden löschen vergessen`,"service.appearance.accent":`colour theme`,"service.ask_rating":`CSAT feedback`,"service.leave_message":`offline away`,"accounts.notify":`notifications digest alerts`,"accounts.second_factor":`2FA MFA two-factor`,sign_in:`SSO single sign-on`}
,sl=12
;function cl(){let e=k.data.value??{}
,t=Z().flatMap(({name:e,places:t})=>t.map(t=>({...t,context:B(`area.${e}`),words:[t.id,ea(t.id,[]),A(t.id).description]})))
,n=ra(e).filter(({section:e,path:t})=>!F(e,t)).map(t=>{let{section:n,path:r}=t
,i=aa(e,t)
,a=[n,...r].join(`.`)
;return{id:a,title:z(n,r),to:ta(t),context:[I(n),ni(n,r.slice(0,-1))].filter(Boolean).join(` › `),words:[a,ea(n,r),i.description,dr(i[`x-group`]??``),...rr(i).map(ti)]}})
;return[...t,...n]}
function ll(e){let t=S(e).trim()
,n=(...e)=>{let n=S(e.join(` `))
;return t.split(/\s+/).every(e=>n.includes(e))}
,r=({id:e,title:r,context:i})=>[S(r)===t,n(r),n(r,i,ol[e]),!0].indexOf(!0)
;return cl().filter(({id:e,title:t,context:r,words:i})=>n(t,r,ol[e],...i)).sort((e,t)=>r(e)-r(t))}
function ul({query:e}){let t=ll(e)
;return r(T,{children:[r(`p`,{class:`soft small-text`,role:`status`,children:t.length>0?B(`reference.found`,{shown:Math.min(sl,t.length),count:t.length}):B(`search.none`)}),r(`ul`,{class:`admin-results`,children:t.slice(0,sl).map(({id:e,title:t,context:n,to:i,href:a})=>r(`li`,{children:r(U,{to:a??i,children:[r(`span`,{children:t}),` `,r(`span`,{class:`soft small-text`,children:n})]})},e))})]})}
var dl=100
;function eu(){let e=y(!1)
,n=y(``)
,i=ie(null)
;return nt(()=>{e.value=!1,n.value=``
},[t.value]),r(`nav`,{ref:i,class:`admin-nav ${e.value?`expanded`:``}`,"aria-label":B(`title`),onKeyDown:e=>{let t=[...i.current?.querySelectorAll(`[type=search], .admin-results a`)??[]]
,r=t.indexOf(e.target)
;if(!(r<0||e.isComposing)){if(e.key===`ArrowDown`)t[r+1]?.focus();
else if(e.key===`ArrowUp`)t[r-1]?.focus();
else if(e.key===`Enter`&&r===0)t[1]?.click();
else if(e.key===`Escape`)n.value=``,t[0]?.focus();
else return;e.preventDefault()
}},children:[r(`div`,{class:`row`,children:[r(p,{bare:!0,class:`admin-menu`,icon:ce,"aria-expanded":e.value,onClick:()=>e.value=!e.value,children:B(`nav.menu`)}),r(`input`,{type:`search`,class:`field`,maxLength:dl,"aria-label":B(`search.label`),placeholder:B(`search.label`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value})]}),n.value.trim()?r(ul,{query:n.value}):r(tu,{}),r(sa,{checked:O.value,onToggle:()=>O.value=!O.value,children:B(`nav.technical`)})]})}
function tu(){let e=ts.value
;return r(`ul`,{class:`admin-areas`,children:Z().map(({name:t,Icon:n,places:i})=>r(`li`,{class:i.some(Q)?`open`:``,children:[r(U,{to:i[0]?.to??{},"aria-current":i.length===1&&i.some(Q)?`page`:void 0,children:[r(n,{}),r(`span`,{class:`cut grow`,children:B(`area.${t}`)}),` `,t===`integrations`&&e>0&&r(`b`,{class:`failing small-text`,children:B(`health.count`,{count:e})})]}),i.length>1&&r(`ul`,{children:i.map(e=>r(nu,{place:e},e.id))})]},t))})}
function nu({place:e}){let{id:t,title:n,to:i,href:a}=e
,o=H().entries.value.some(({section:e})=>e===t)
;return r(`li`,{children:r(U,{to:a??i,"aria-current":Q(e)?`page`:void 0,children:[r(`span`,{class:`cut grow`,children:n}),` `,o&&r(`span`,{class:`unseen`,children:B(`state.changed`)}),o?r(_,{size:`small`}):r(`span`,{class:`soft small-text`,children:!D(t)&&P(t)||``})]})})}
var ru=15e3
,$=3
;function iu(){let e=or(()=>v(`GET /v1/admin/retention`,{}),ru,M.value).data.value
,t=(e?.rules??[]).flatMap(({pending:e,...t})=>e?[{...t,...e}]:[])
;return t.length===0&&!e?.paused?null:r(`section`,{class:`admin-banner`,"aria-label":B(`retention.title`),children:[e?.paused&&r(`p`,{children:[B(`retention.paused`),` `,r(U,{to:{page:`privacy`},children:B(`page.privacy`)})]}),t.slice(0,$).map(({kind:e,service:t,keep:n,effective_at:a})=>r(`p`,{children:[B(`retention.${e}`,{service:V({section:`service`,name:t??``}),keep:sr({"x-kind":`duration`},n),time:i(a)}),` `,r(U,{to:t?{section:`service`,name:t,field:`keep`}:{section:`privacy`},children:B(`retention.review`)})]},`${e} ${t}`)),t.length>$&&r(U,{to:{page:`privacy`},children:B(`words.more`,{count:t.length-$})})]})}
var au=new Map(ro.map(({name:e,title:t,load:n})=>[e,q(n,t)]))
;function ou({who:e}){let t=et(()=>new u(e,{store:new ut(`sessionStorage`,`holdfast.admin.`),onFrame(){}}),[])
,n=et(()=>new ci(e.agent),[])
;C(()=>(t.start(),()=>t.stop()),[]),C(()=>b.value?er():void 0,[b.value]);
let i=b.value&&R.problem.value?.status!==403
;return r(oi.Provider,{value:n,children:r(ee,{page:`admin`,socket:t,status:i&&r(su,{}),children:i&&R.data.value&&k.data.value?r(cu,{}):r(`main`,{class:`admin denied`,children:r(K,{title:B(`title`),children:i?r(W,{resource:R.data.value?k:R,children:()=>null}):r(G,{kind:`error`,children:B(`notAdmin`)})})})})})}
function su(){return R.data.value?r(`span`,{class:`cut`,children:[B(`status.version`,{version:M.value}),j.value&&` · ${B(`status.readOnly`)}`]}):null}
function cu(){let e=H()
;return C(()=>e.start(),[]),C(()=>void tr.load(),[M.value]),C(()=>void Y.load(),[M.value]),C(()=>ei(Y,uo),[]),r(`main`,{class:`admin`,children:[r(eu,{}),r(`div`,{class:`admin-page`,children:[E.value>=3&&r(iu,{}),r(`div`,{class:`admin-work`,children:r(lu,{})}),r(rn,{})]}),r(tn,{})]})}
function lu(){let{page:e,version:n,section:i,name:a=``}=t.value
,o=H().generation.value
,s=au.get(e??``)
;return s?r(s,{}):e===`integrations`?r(ns,{}):e===`versions`?n?r(an,{version:Number(n)},n):r(sn,{}):!i||!A(i)[`x-kind`]?r(dc,{}):!a&&!D(i)?r(il,{section:i},i):r(ac,{section:i,name:D(i)?``:a},`${i} ${a} ${o}`)}
var uu=document.getElementById(`page`)
;await rt(navigator.languages,c),uu&&se(r(function(){let e=tt.value
;return e?r(ou,{who:e},e.agent):r(a,{})},{}),uu);
