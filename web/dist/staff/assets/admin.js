const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./import-ImportPage.js`,`./shared.js`,`./shared.css`,`./words.js`,`./Notice.js`,`./PagePane.js`,`./NewEntry.js`,`./Link.js`,`./name.js`,`./ImportPage.css`,`./audit-AuditPage.js`,`./Versions.js`,`./Loaded.js`,`./Fold.js`,`./Consequences.js`,`./Prose.js`,`./Copy.js`,`./Versions.css`,`./AuditPage.css`,`./privacy-PrivacyPage.js`,`./channels.js`,`./talk.js`,`./macros.js`,`./talk.css`,`./channels.css`,`./labels.js`,`./PrivacyPage.css`,`./accounts-Account.js`,`./LinkResult.js`,`./Account.css`,`./accounts-Invite.js`,`./Invite.js`,`./review-Review.js`,`./Review.css`,`./flow-FlowEditor.js`,`./Fields.js`,`./Fields.css`,`./catalog.js`,`./templates.js`,`./Tile.js`,`./Tile.css`,`./edit.js`,`./FlowEditor.css`,`./channel-ChannelSetup.js`,`./EntryForm.js`,`./providers.js`,`./Advice.js`,`./ChannelSetup.css`,`./sections-ActionTest.js`,`./ArgumentFields.js`,`./runs.js`,`./Values.js`,`./Values.css`,`./rules-RuleEditor.js`,`./rules.js`,`./i18n.js`,`./PlaceholderButtons.js`,`./Languages.js`,`./rules.css`,`./service-ServicePage.js`,`./i18n2.js`,`./Preview.js`,`./Preview.css`,`./InlineHours.js`,`./teams-TeamPage.js`,`./stored.js`,`./languages2.js`,`./setup-Checklist.js`,`./progress.js`,`./Checklist.css`,`./flow-FlowTemplates.js`,`./channel-ChannelTiles.js`,`./teams-TeamTable.js`,`./TeamTable.css`,`./rules-Rules.js`]))=>i.map(i=>d[i])
;import{A,B,Br as m,E,Er as i,H as a,It as o,Jn as s,Kn as c,Lt as p,Pr as u,Pt as e,Qr as f,Qt as t,Rr as n,Tt as r,U as ee,Ut as te,Vn as R,W as ne,Wr as re,Xn as M,Xr as ie,Zr as ae,at as v,b as oe,dn,dt,ei as y,en,ft as b,gn as ue,hn as de,hr as et,it as h,ni,nt,qr as S,qt as rt,sn,ti as C,tn,un,ur,vt as w,wr as j,wt as or,x,yn as D,yr as st}from"./shared.js";import{a as ut,c as ce,i as le,l as at,n as nn,o as rn,r as an,s as on,t as it,u as cn}from"./Versions.js";import{A as O,B as ln,D as ot,E as k,I as se,J as er,L,N,O as tr,P,S as nr,T,W as rr,Z as ir,_,a as F,b as ar,c as I,ct,d,f as sr,g,i as z,j as cr,k as lr,l,lt,r as V,s as dr,t as ei,u as ti,ut as H,w as tt,x as U,z as ri}from"./words.js";import{a as W,i as ii,n as ai,r as oi,t as G}from"./Link.js";import{t as K}from"./Loaded.js";import{t as q}from"./Notice.js";import{t as J}from"./PagePane.js";import{n as si,r as ci,t as li}from"./EntryForm.js";import{a as ui,i as di,n as ea,o as ta,r as na,t as ra}from"./Prose.js";import{n as Y,t as X}from"./Advice.js";import{n as ia}from"./Copy.js";import{c as aa,l as oa,m as sa,n as ca}from"./Fields.js";import{n as la,t as ua}from"./catalog.js";import{n as da}from"./progress.js";import{t as eo}from"./NewEntry.js";var to=[{name:`import`,title:`page.import`,load:()=>u(()=>import(`./import-ImportPage.js`),__vite__mapDeps([0,1,2,3,4,5,6,7,8,9]),import.meta.url)},{name:`audit`,title:`page.audit`,load:()=>u(()=>import(`./audit-AuditPage.js`),__vite__mapDeps([10,1,2,3,7,4,5,11,12,13,14,15,16,17,18]),import.meta.url)},{name:`privacy`,title:`page.privacy`,load:()=>u(()=>import(`./privacy-PrivacyPage.js`),__vite__mapDeps([19,1,2,3,5,20,21,22,23,24,4,25,11,7,12,13,14,15,16,17,26]),import.meta.url)}]
,no=Y(()=>u(()=>import(`./accounts-Account.js`),__vite__mapDeps([27,1,2,3,28,16,29]),import.meta.url))
,ro=Y(()=>u(()=>import(`./accounts-Invite.js`),__vite__mapDeps([30,31,1,2,3,28,16]),import.meta.url))
;function io({agent:e}){return D(C,{children:[D(no,{agent:e}),!T.value&&D(ao,{agents:[e]}),D(oo,{agent:e})]})}
function ao({agents:e,onDone:t}){let n=m(!1)
,r=m(null)
,{busy:i,error:a,run:s}=h(F)
,c={count:e.length,name:e[0]??``}
,p=async()=>{let t={"If-Match":String(_.peek()),"Idempotency-Key":et()}
,n=await lr(M(`POST /v1/admin/config/password-resets`,{header:t,body:{agents:e},timeoutMs:g}))
;r.value=n.passwords,tr(n.version)
}
,u=()=>{r.value&&t?.(),n.value=!1,r.value=null
}
,[A,f]=r.value??[]
;return D(C,{children:[D(w,{small:!0,onClick:()=>n.value=!0,children:H(`agent.reset`,c)}),n.value&&D(b,{title:H(`agent.reset`,c),action:r.value?void 0:H(`agent.resetNow`),disabled:i.value,error:a.value,onSubmit:()=>void s(p),onClose:u,children:[D(`p`,{role:`status`,children:H(r.value?`agent.resetDone`:`agent.resetExplain`,c)}),A&&!f&&D(ia,{text:A.password,label:H(`agent.temporary`)}),f&&D(w,{icon:o,onClick:()=>function(e){let t=e.map(({name:e,password:t})=>`${e.replace(/^[+@-]/,`'$&`)},${t}\r
`)
,n=URL.createObjectURL(new Blob([`name,password\r
`,...t],{type:`text/csv`}))
;Object.assign(document.createElement(`a`),{href:n,download:`passwords.csv`}).click(),setTimeout(()=>URL.revokeObjectURL(n),6e4)
}(r.value??[]),children:H(`agent.download`)})]})]})}
function oo({agent:e}){let t=m(`closed`)
,{busy:n,error:r,run:i}=h(F)
,a=async()=>{await M(`POST /v1/admin/agents/{agent}/sign-out`,{path:{agent:e}}),t.value=`done`
}
;return D(C,{children:[D(w,{small:!0,onClick:()=>t.value=`asking`,children:H(`agent.signOut`)}),t.value!==`closed`&&D(b,{title:H(`agent.signOut`),action:t.value===`asking`?H(`agent.signOutNow`):void 0,disabled:n.value,error:r.value,onSubmit:()=>void i(a),onClose:()=>t.value=`closed`,children:D(`p`,{role:`status`,children:H(t.value===`asking`?`agent.signOutExplain`:`agent.signOutDone`,{name:e})})})]})}
var so=Y(()=>u(()=>import(`./review-Review.js`),__vite__mapDeps([32,1,2,33]),import.meta.url))
,Z=new nt(async()=>(await R(`GET /v1/admin/integrations`,{})).integrations)
,co=re(()=>Z.data.value?.filter(({status:e})=>e===`failing`).length??0)
;function lo(){return D(J,{title:H(`page.integrations`),children:D(K,{resource:Z,children:e=>e.length===0?D(`p`,{children:H(`health.none`)}):e.map(e=>{let{kind:t,name:n}=e
;return D(`div`,{class:`admin-status admin-rows`,children:[D(`h2`,{children:D(G,{to:k(t)?{section:t}:{section:t,name:n},children:z({section:t,name:n===t?``:n})})}),D(es,{integration:e})]},`${t} ${n}`)})})})}
function uo({section:e,name:t}){let n=(Z.data.value??[]).filter(n=>n.kind===e&&(!t||n.name===t))
;return n.length===0?null:D(`section`,{class:`admin-status admin-rows`,"aria-label":H(`health.title`),children:[n.map(t=>D(es,{integration:t,isNamed:e===`push`},t.name)),e===`channel`&&D(rs,{name:t}),e===`channel`&&D(so,{name:t}),(e===`channel`||e===`webhook`)&&D(as,{name:t})]})}
function es({integration:{kind:e,name:t,status:n,nodes:r},isNamed:i}){let a=m(null)
,{busy:o,error:s,run:c}=h(F)
,p=async()=>{a.value=null,a.value=await R(`POST /v1/admin/integrations/{kind}/{name}/test`,{path:{kind:e,name:t},timeoutMs:g}),Z.load()
}
;return D(C,{children:[D(`div`,{class:`row`,children:[D(`b`,{class:n===`failing`?`failing`:``,children:[i&&`${t}: `,H(`health.${n}`)]}),D(w,{small:!0,"aria-disabled":o.value,"aria-label":H(`health.testLabel`,{name:t}),onClick:()=>void c(p),children:H(`health.test`)})]}),r.map(t=>D(ts,{section:e,...t},t.node)),D(`div`,{role:`status`,children:o.value?H(`health.testing`):a.value&&D(ns,{section:e,...a.value})}),D(dt,{text:s.value})]})}
function ts({node:e,last_success_at:t,last_error:n,circuit_open:r,section:i}){let a=[e,r&&H(`health.open`),t&&H(`health.success`,{time:j(t)}),n&&H(`health.error`,{time:j(n.at)})]
;return D(`p`,{class:`soft`,children:[a.filter(Boolean).join(` · `),` `,n&&D(C,{children:[`(`,D(X,{section:i,text:n.detail}),`)`]})]})}
function ns({stage:e,duration_ms:t,detail:n,findings:r,section:i}){return D(q,{kind:e?`warning`:`info`,children:[e?H(`health.stage.${e}`):H(`health.passed`,{time:t}),` `,D(X,{section:i,text:n}),D(`ul`,{class:`admin-words`,children:r.map(({text:e,fix:t})=>D(`li`,{children:[D(X,{text:e}),` `,t&&D(X,{text:t})]},e))})]})}
function rs({name:e}){let t=lt(()=>R(`GET /v1/channels`,{}),15e3,_.value).data.value?.channels.find(t=>t.name===e)
;return t?D(is,{...t}):null}
function is({status:e,last_received_at:t,last_bad_signature_at:n,last_error:r}){return D(C,{children:[e!==`ok`&&D(q,{kind:`warning`,children:[H(`channel.${e}`),`. `,r&&D(X,{text:r.detail}),` `,r?.fix&&D(X,{text:r.fix})]}),t&&D(`p`,{class:`soft`,children:H(`channel.received`,{time:j(t)})}),n&&D(`p`,{class:`soft`,children:H(`channel.badSignature`,{time:j(n)})})]})}
function as({name:e}){let t=m(!1)
;return D(C,{children:[D(w,{small:!0,"aria-expanded":t.value,onClick:()=>t.value=!t.value,children:H(`failed.title`)}),t.value&&D(os,{name:e})]})}
function os({name:e}){let t=v(()=>R(`GET /v1/records`,{query:{undelivered:e,limit:20}}),e)
;return t.problem.value?.status===403?D(`p`,{children:H(`failed.forbidden`)}):D(K,{resource:t,children:({records:e,cursor:t})=>D(C,{children:[e.length===0&&D(`p`,{children:H(`failed.none`)}),D(`ul`,{class:`admin-words`,children:e.map(({session:e,service:t,started:n})=>D(`li`,{children:D(`a`,{href:ee({view:`all`,open:e}),children:`${j(n)} · ${t}`})},e))}),t&&e.length>0&&D(`p`,{class:`soft`,children:H(`failed.newest`,{count:e.length})})]})})}
function ss({section:e,name:t}){let n=W()
,r=f()
,i=m(``)
,a=U(`agent`)>30
,o=v(()=>la(`agent`,{q:i.peek()||(U(`agent`)>30?t:``),limit:30}),t,`${_} ${i}`)
,s=({values:t},n=`${e}s`)=>er(t[n]).map(String)
,c=e=>s(e,`roles`).some(e=>/^(agent|bot)$/i.test(e))
,p=ua(o.data.value??[],n.entries.value)(`agent`)
,u=e===`queue`?p.filter(c):p
,A=e=>s(e).includes(t)
,B=o.data.value&&!a&&U(`sign_in`)===0&&!u.some(A)
,E=H(`members.${e}`)
;return D(`div`,{class:`admin-fields`,children:D(`div`,{class:`admin-field`,role:`group`,"aria-labelledby":r,"aria-describedby":`${r}-notes`,children:[D(`span`,{class:`name`,id:r,children:E}),D(`div`,{children:[D(`div`,{class:`control admin-rows`,children:[a&&D(aa,{label:H(`members.search`),onSearch:e=>i.value=e}),D(K,{resource:o,children:()=>D(`div`,{class:`admin-checks`,children:u.map(r=>D(oa,{checked:A(r),onToggle:()=>(r=>n.put(r,{...r.values,[`${e}s`]:sa(s(r),t)}))(r),children:[r.title,u.some(e=>e!==r&&e.title===r.title)&&` (${r.name})`]},r.name))})})]}),D(`div`,{class:`admin-notes`,id:`${r}-notes`,children:[B&&D(`p`,{class:`warning`,children:[D(ue,{size:`small`}),` `,H(`members.none`)]}),D(`p`,{children:[D(ea,{text:H(`members.${e}.about`),lang:document.documentElement.lang}),` `,a&&H(`members.more`,{count:30})]})]})]})]})})}
function cs(){let e=on()
,t=v(()=>ot(`service`,{limit:5,cursor:e.cursors.peek().at(-1)}),``,`${_} ${e.cursor}`)
;return D(C,{children:[D(K,{resource:t,children:({version:e,entries:t})=>t.map(({name:t,values:n})=>{let r={section:`service`,name:t,version:e,base:n}
;return D(`div`,{class:`admin-status admin-rows`,role:`group`,"aria-label":z(r),children:[D(`h2`,{dir:`auto`,children:z(r)}),D(li,{stored:r,only:[`keep`]})]},t)})}),D(rn,{pages:e,next:t.data.value?.cursor}),D(`h2`,{children:H(`retention.other`)})]})}
var ls=Y(()=>u(()=>import(`./flow-FlowEditor.js`),__vite__mapDeps([34,1,2,35,3,15,7,13,36,37,4,38,39,40,41,8,42]),import.meta.url))
,us=Y(()=>u(()=>import(`./channel-ChannelSetup.js`),__vite__mapDeps([43,1,2,7,3,4,44,35,15,13,36,45,16,46,5,37,12,47]),import.meta.url))
,ds=Y(()=>u(()=>import(`./sections-ActionTest.js`),__vite__mapDeps([48,1,2,49,50,51,21,22,23,52,3,13,4]),import.meta.url))
,ec=Y(()=>u(()=>import(`./rules-RuleEditor.js`),__vite__mapDeps([53,1,2,35,3,15,7,13,36,44,37,54,55,56,4,8,6,57,58]),import.meta.url))
,tc=Y(()=>u(()=>import(`./service-ServicePage.js`),__vite__mapDeps([59,1,2,44,3,7,35,15,13,36,12,4,37,41,38,6,8,60,61,16,62,63]),import.meta.url))
,nc=Y(()=>u(()=>import(`./teams-TeamPage.js`),__vite__mapDeps([64,1,2,44,3,7,35,15,13,36,57,12,4,65,37,6,8,63,60,66]),import.meta.url))
,rc=new Map([[`service`,tc],[`rule`,ec],[`queue`,nc]])
;function ic({section:e,name:t}){let n=W()
,r={section:e,name:t}
,i=ci(r)
,a=i.data.value
,o=n.find(r)
,s=o?o.values:a?.base
,c=()=>{a&&n.put(a,void 0),t&&!a?.base&&ai({section:e})
}
,p=[`unit`,`privacy`].includes(e)&&tt.value
,u=e===`accounts`&&a?.base?.encryption_key!==void 0
,A=s&&!p&&!u&&D(C,{children:[e===`agent`&&a?.base&&D(io,{agent:t}),D(w,{small:!0,bare:!0,onClick:c,children:H(t?`entry.delete`:`entry.remove`)})]})
;return D(J,{title:t?V(o??a??r):d(e),parent:t&&D(G,{to:{section:e},children:d(e)}),actions:A,children:[!t&&D(ra,{section:e,path:[],schema:P(e)}),e===`privacy`&&D(cs,{}),D(K,{resource:i,children:e=>D(ac,{stored:e})})]})}
function ac({stored:e}){let t=W()
,{section:n,name:r}=e
,i=t.find(e)
,{base:a}=i??e
,o=i?i.values:a
,s=si(t,e)
;if(!o)return D(sc,{stored:e});if(n===`flow`)return D(ls,{stored:e,values:o,...s});let c=D(C,{children:[n===`agent`&&e.base?.disabled===!0&&D(q,{kind:`warning`,children:H(`agent.disabled`)}),e.base&&D(uo,{section:n,name:r}),e.base&&n===`action`&&D(ds,{name:r,base:e.base}),s.errors.filter(({key:e})=>!e).map(({message:e})=>D(q,{kind:`error`,children:D(ea,{text:e,section:n,name:r})},e))]})
;if(n===`channel`)return D(us,{stored:e,values:o,status:c});let p=rc.get(n)??oc
;return D(C,{children:[c,(n===`queue`||n===`unit`&&!tt.value)&&D(ss,{section:n,name:r}),D(p,{stored:e,values:o})]})}
var oc=({stored:e})=>D(li,{stored:e,inherited:ar(e.section)})
;function sc({stored:e}){let t=W()
,n=t.find(e)!==void 0
;return e.name&&!n?D(`p`,{children:H(`entry.missing`,{name:e.name})}):D(`div`,{class:`admin-rows`,children:[D(`p`,{children:H(n?`entry.deleted`:`entry.notSetUp`)}),D(w,{onClick:()=>n?t.revert(e,[]):t.put(e,{}),children:H(n?`entry.keep`:`entry.setUp`)})]})}
var cc=[{name:`home`,Icon:e,ids:[`page:`]},{name:`chat`,Icon:r,ids:[`service`,`hours`,`push`,`service_defaults`]},{name:`channels`,Icon:en,ids:[`channel`,`mail`,`messaging`]},{name:`team`,Icon:t,ids:[`agent`,`page:import`,`accounts`,`sign_in`]},{name:`routing`,Icon:dn,ids:[`queue`,`skill`,`workbin`,`routing`]},{name:`automation`,Icon:or,ids:[`rule`,`flow`,`bot`,`action`,`model`]},{name:`content`,Icon:un,ids:[`tag`,`link:articles`,`knowledge`,`link:responses`]},{name:`integrations`,Icon:te,ids:[`page:integrations`,`webhook`,`mcp`,`key`,`crm_link`,`gms`]},{name:`privacy`,Icon:de,ids:[`privacy`,`page:privacy`,`mask`,`page:audit`]},{name:`settings`,Icon:sn,ids:[`page:versions`,`unit`,`contacts`,`reports`,`storage`]}]
;function Q(){let e=function(){let e=(e,t)=>({id:`page:${e}`,title:H(t),to:e?{page:e}:{}})
;return[...(N.data.value?.[`x-order`]??[]).map(e=>({id:e,title:d(e),to:{section:e}})),...to.map(({name:t,title:n})=>e(t,n)),e(``,`page.home`),e(`versions`,`page.versions`),e(`integrations`,`page.integrations`),{id:`link:articles`,title:H(`nav.articles`),to:{},href:`${ne(`responses`)}?tab=articles`},{id:`link:responses`,title:H(`nav.responses`),to:{},href:ne(`responses`)}]}()
,t=cc.flatMap(({ids:e})=>e)
;return cc.map(({name:n,Icon:r,ids:i})=>{let a=n===`settings`?e.filter(({id:e})=>!t.includes(e)):[]
;return{name:n,Icon:r,places:[...i.flatMap(t=>e.filter(e=>e.id===t)),...a]}})}
function $({id:e}){let{page:t=``,section:n}=x.value
;return e===(t||!n?`page:${t}`:n)}
var lc=Y(()=>u(()=>import(`./setup-Checklist.js`),__vite__mapDeps([67,1,2,3,7,12,4,14,15,35,13,36,6,8,68,31,28,16,61,60,62,69]),import.meta.url))
;function uc(){let e=_.value
,t=v(async()=>e>1?ut(e):null,String(e)).data.value
,n=!T.value&&U(`service`)>0
,r=n?da.value!==null:!T.value
,i=D(w,{small:!0,bare:!0,onClick:()=>da.value=r?null:`team`,children:H(r?`home.hide`:`home.show`)})
;return D(J,{title:H(r?`home.steps`:`page.home`),actions:n&&i,children:[t&&D(it,{detail:t}),D(r?lc:dc,{}),t&&!r&&D(C,{children:[D(`h2`,{children:H(`home.latest`)}),D(`p`,{children:[D(G,{to:{page:`versions`,version:String(e)},children:H(`versions.number`,{version:e})}),` `,D(`span`,{class:`soft`,children:[le(t.author),t.note].filter(Boolean).join(` · `)})]}),D(cn,{changes:t.changes,count:t.change_count})]})]})}
function dc(){return D(`ul`,{class:`admin-tasks`,children:Q().map(({name:e,Icon:t,places:[n]})=>e!==`home`&&n&&D(`li`,{children:D(G,{to:n.to,children:[D(t,{size:`large`}),D(`b`,{children:H(`area.${e}`)}),D(`span`,{class:`soft`,children:H(`area.${e}.about`)})]})},e))})}
var el={flow:Y(()=>u(()=>import(`./flow-FlowTemplates.js`),__vite__mapDeps([70,1,2,37,3,7,39,40,6,8,38]),import.meta.url)),channel:Y(()=>u(()=>import(`./channel-ChannelTiles.js`),__vite__mapDeps([71,1,2,20,21,22,23,24,3,37,7,39,40,6,8,45]),import.meta.url))}
,tl=Y(()=>u(()=>import(`./teams-TeamTable.js`),__vite__mapDeps([72,1,2,37,3,7,65,66,73]),import.meta.url))
,nl=({base:e,values:t})=>H(t?e?`state.changed`:`state.new`:`state.deleted`)
;function rl({section:e}){let t=W()
,n=m(``)
,r=m(!1)
,i=m([])
,a=on()
,o=v(()=>ot(e,{q:n.peek(),cursor:a.cursors.peek().at(-1)}),e,JSON.stringify([_.value,n.value,a.cursor]))
,s=t.entries.value.filter(t=>t.section===e&&!t.base)
,{field:c}=x.value
,p=o.data.value?.total===1&&s.length===0&&!n.value&&o.data.value.entries[0]?.name
;y(()=>{c&&p&&oe({name:p})
},[c,p]);
let u=e===`agent`&&!T.value
,A=e=>{a.cursors.value=[],n.value=e
}
,f=el[e]
,B=!f||n.value!==``||U(e)>10
,E=!f&&D(w,{small:!0,icon:tn,onClick:()=>r.value=!0,children:H(`list.new`)})
;return D(J,{title:d(e),actions:D(C,{children:[E,e===`agent`&&D(ro,{primary:!0})]}),children:[D(ra,{section:e,path:[],schema:P(e)}),c&&D(q,{children:H(`list.choose`,{label:l(e,c.split(`.`))})}),B&&D(`div`,{class:`row wrap admin-search`,children:[D(aa,{label:H(`list.search`),onSearch:A}),D(`span`,{class:`soft grow`,role:`status`,children:o.data.value&&H(`list.count`,{count:o.data.value.total})}),i.value.length>0&&D(ao,{agents:i.value,onDone:()=>i.value=[]})]}),D(K,{resource:o,children:({entries:t})=>{let r=[...s.filter(({name:e})=>!t.some(t=>t.name===e)),...t]
;return r.length===0?B&&D(`p`,{children:H(n.value?`list.noMatch`:`list.empty`)}):e===`queue`?D(tl,{rows:r,renderName:t=>D(il,{section:e,...t})}):D(al,{section:e,rows:r,selected:u?i:void 0})}}),D(rn,{pages:a,next:o.data.value?.cursor}),f&&D(f,{}),r.value&&D(eo,{section:e,onClose:()=>r.value=!1})]})}
function il({section:e,name:t,values:n}){let r=W().find({section:e,name:t})
,{field:i}=x.value
;return D(C,{children:[D(G,{to:{section:e,name:t,...i&&{field:i}},children:V(r??{section:e,name:t,values:n})}),` `,n?.disabled===!0&&D(`span`,{class:`chip`,children:H(`state.disabled`)}),` `,r&&D(`span`,{class:`chip`,children:nl(r)})]})}
function al({section:e,rows:t,selected:n}){let r=W()
,i=nr(e)
,a=ca(i,rr(i,void 0)).filter(({name:t})=>!I(e,[t]))
,o=t.map(({name:e})=>e)
,s=new Set(n?.value)
,c=o.every(e=>s.has(e))
;return D(`table`,{class:`admin-table admin-entries`,children:[D(`thead`,{children:D(`tr`,{children:[n&&D(`td`,{children:D(`input`,{type:`checkbox`,"aria-label":H(`list.selectAll`),checked:c,onChange:()=>{let e=[...s].filter(e=>!o.includes(e))
;n&&(n.value=c?e:[...e,...o])
}})}),D(`th`,{children:H(`list.name`)}),a.map(({name:t})=>D(`th`,{children:l(e,[t])},t))]})}),D(`tbody`,{children:t.map(({name:t,values:i})=>{let o=r.find({section:e,name:t})
;return D(`tr`,{children:[n&&D(`td`,{children:D(`input`,{type:`checkbox`,"aria-label":H(`list.select`,{name:t}),checked:s.has(t),onChange:()=>n.value=sa(n.value,t)})}),D(`th`,{scope:`row`,children:[D(il,{section:e,name:t,values:i}),e===`agent`&&D(`p`,{class:`soft small-text`,children:[...new Set([t,i?.email??t])].join(` · `)})]}),a.map(({name:e,schema:t})=>{let n=ir(o?.values??i,e)??ln(t)
;return D(`td`,{children:n===void 0?``:sr(t,n)},e)})]},t)})})]})}
var ol={unit:`business units divisions departments subsidiary tenants Geschäftsbereich Einheiten Abteilung Mandant`,queue:`queues departments groups languages SLA Warteschlangen Abteilung Gruppe Sprachen`,workbin:`workbins snoozed parked`,rule:`triggers automations assign distribute round robin escalate filter Auslöser verteilen`,flow:`menu buttons workflow chatbot Menü`,action:`tools functions refund order approval Werkzeuge Erstattung Bestellung Freigabe`,agent:`people Personen users staff colleagues invite Benutzer Mitarbeiter einladen`,hours:`business working office schedule Geschäftszeiten`,service:`brands Marken website snippet embed install code Webseite einbinden`,channel:`WhatsApp Telegram SMS Twilio Facebook Messenger Instagram WeChat Apple mailbox Postfach`,"page:privacy":`erase forget remove delete customer GDPR Kunden löschen vergessen`,"service.appearance.accent":`colour theme`,"service.ask_rating":`CSAT feedback`,"service.leave_message":`offline away`,"accounts.notify":`notifications digest alerts`,"accounts.second_factor":`2FA MFA two-factor`,sign_in:`SSO single sign-on`}
;function sl({query:e}){let t=function(e){let t=E(e).trim()
,n=(...e)=>{let n=E(e.join(` `))
;return t.split(/\s+/).every(e=>n.includes(e))}
,r=({id:e,title:r,context:i})=>[E(r)===t,n(r),n(r,i,ol[e]),!0].indexOf(!0)
;return function(){let e=N.data.value??{}
,t=Q().flatMap(({name:e,places:t})=>t.map(t=>({...t,context:H(`area.${e}`),words:[t.id,di(t.id,[]),P(t.id).description]})))
,n=ui(e).filter(({section:e,path:t})=>!I(e,t)).map(t=>{let{section:n,path:r}=t
,i=ta(e,t)
,a=[n,...r].join(`.`)
;return{id:a,title:l(n,r),to:na(t),context:[d(n),ti(n,r.slice(0,-1))].filter(Boolean).join(` › `),words:[a,di(n,r),i.description,dr(i[`x-group`]??``),...ri(i).map(ei)]}})
;return[...t,...n]}().filter(({id:e,title:t,context:r,words:i})=>n(t,r,ol[e],...i)).sort((e,t)=>r(e)-r(t))}(e)
;return D(C,{children:[D(`p`,{class:`soft small-text`,role:`status`,children:t.length>0?H(`reference.found`,{shown:Math.min(12,t.length),count:t.length}):H(`search.none`)}),D(`ul`,{class:`admin-results`,children:t.slice(0,12).map(({id:e,title:t,context:n,to:r,href:i})=>D(`li`,{children:D(G,{to:i??r,children:[D(`span`,{children:t}),` `,D(`span`,{class:`soft small-text`,children:n})]})},e))})]})}
function cl(){let e=m(!1)
,t=m(``)
,n=ie(null)
;return ae(()=>{e.value=!1,t.value=``
},[x.value]),D(`nav`,{ref:n,class:`admin-nav ${e.value?`expanded`:``}`,"aria-label":H(`title`),onKeyDown:e=>{let r=[...n.current?.querySelectorAll(`[type=search], .admin-results a`)??[]]
,i=r.indexOf(e.target)
;if(!(i<0||e.isComposing)){if(e.key===`ArrowDown`)r[i+1]?.focus();
else if(e.key===`ArrowUp`)r[i-1]?.focus();
else if(e.key===`Enter`&&i===0)r[1]?.click();
else if(e.key===`Escape`)t.value=``,r[0]?.focus();
else return;e.preventDefault()
}},children:[D(`div`,{class:`row`,children:[D(w,{bare:!0,class:`admin-menu`,icon:rt,"aria-expanded":e.value,onClick:()=>e.value=!e.value,children:H(`nav.menu`)}),D(`input`,{type:`search`,class:`field`,maxLength:100,"aria-label":H(`search.label`),placeholder:H(`search.label`),value:t.value,onInput:({currentTarget:e})=>t.value=e.value})]}),t.value.trim()?D(sl,{query:t.value}):D(ll,{}),D(oa,{checked:L.value,onToggle:()=>L.value=!L.value,children:H(`nav.technical`)})]})}
function ll(){let e=co.value
;return D(`ul`,{class:`admin-areas`,children:Q().map(({name:t,Icon:n,places:r})=>D(`li`,{class:r.some($)?`open`:``,children:[D(G,{to:r[0]?.to??{},"aria-current":r.length===1&&r.some($)?`page`:void 0,children:[D(n,{}),D(`span`,{class:`cut grow`,children:H(`area.${t}`)}),` `,t===`integrations`&&e>0&&D(`b`,{class:`failing small-text`,children:H(`health.count`,{count:e})})]}),r.length>1&&D(`ul`,{children:r.map(e=>D(ul,{place:e},e.id))})]},t))})}
function ul({place:e}){let{id:t,title:n,to:r,href:i}=e
,a=W().entries.value.some(({section:e})=>e===t)
;return D(`li`,{children:D(G,{to:i??r,"aria-current":$(e)?`page`:void 0,children:[D(`span`,{class:`cut grow`,children:n}),` `,a&&D(`span`,{class:`unseen`,children:H(`state.changed`)}),a?D(p,{size:`small`}):D(`span`,{class:`soft small-text`,children:!k(t)&&U(t)||``})]})})}
function dl(){let e=lt(()=>R(`GET /v1/admin/retention`,{}),15e3,_.value).data.value
,t=(e?.rules??[]).flatMap(({pending:e,...t})=>e?[{...t,...e}]:[])
;return t.length===0&&!e?.paused?null:D(`section`,{class:`admin-banner`,"aria-label":H(`retention.title`),children:[e?.paused&&D(`p`,{children:[H(`retention.paused`),` `,D(G,{to:{page:`privacy`},children:H(`page.privacy`)})]}),t.slice(0,3).map(({kind:e,service:t,keep:n,effective_at:r})=>D(`p`,{children:[H(`retention.${e}`,{service:V({section:`service`,name:t??``}),keep:sr({"x-kind":`duration`},n),time:i(r)}),` `,D(G,{to:t?{section:`service`,name:t,field:`keep`}:{section:`privacy`},children:H(`retention.review`)})]},`${e} ${t}`)),t.length>3&&D(G,{to:{page:`privacy`},children:H(`words.more`,{count:t.length-3})})]})}
var eu=new Map(to.map(({name:e,title:t,load:n})=>[e,Y(n,t)]))
,tu=Y(()=>u(()=>import(`./rules-Rules.js`),__vite__mapDeps([74,1,2,37,3,7,8,12,4,5,15,39,40,6,54,55,56,35,13,36,57,58,65]),import.meta.url))
;function nu({user:e}){let t=S(()=>new A(e,{store:new ur(`sessionStorage`,`holdfast.admin.`),onFrame(){}}),[])
,n=S(()=>new oi(e.agent),[])
;y(()=>(t.start(),()=>t.stop()),[]),y(()=>c.value?cr():void 0,[c.value]);
let r=c.value&&O.problem.value?.status!==403
;return D(ii.Provider,{value:n,children:D(a,{page:`admin`,socket:t,status:r&&D(ru,{}),children:r&&O.data.value&&N.data.value?D(iu,{}):D(`main`,{class:`admin denied`,children:D(J,{title:H(`title`),children:r?D(K,{resource:O.data.value?N:O,children:()=>null}):D(q,{kind:`error`,children:H(`notAdmin`)})})})})})}
function ru(){return O.data.value?D(`span`,{class:`cut`,children:[H(`status.version`,{version:_.value}),T.value&&` · ${H(`status.readOnly`)}`]}):null}
function iu(){let e=W()
;return y(()=>e.start(),[]),y(()=>void se.load(),[_.value]),y(()=>void Z.load(),[_.value]),y(()=>ct(Z,15e3),[]),D(`main`,{class:`admin`,children:[D(cl,{}),D(`div`,{class:`admin-page`,children:[D(dl,{}),D(`div`,{class:`admin-work`,children:D(au,{})}),D(at,{})]}),D(ce,{})]})}
function au(){let{page:e,version:t,section:n,name:r=``}=x.value
,i=W().generation.value
,a=eu.get(e??``)
;return a?D(a,{}):e===`integrations`?D(lo,{}):e===`versions`?t?D(nn,{version:Number(t)},t):D(an,{}):!n||!P(n)[`x-kind`]?D(uc,{}):!r&&n===`rule`?D(tu,{}):!r&&!k(n)?D(rl,{section:n},n):D(ic,{section:n,name:k(n)?``:r},`${n} ${r} ${i}`)}
var ou=document.getElementById(`page`)
;await n(navigator.languages,st),ou&&ni(D(function(){let e=s.value
;return e?D(nu,{user:e},e.agent):D(B,{})},{}),ou);
