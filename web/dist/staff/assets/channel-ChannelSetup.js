import{$r as e,C as t,Cn as n,En as r,Et as i,Ft as a,Rt as o,S as s,Tt as c,Ur as l,Xn as u,br as d,ft as f,ii as p,k as m,pt as h,ri as g,ti as _,vt as v}from"./shared.js";import{a as y}from"./Link.js";import{t as b}from"./Notice.js";import{n as x,t as S}from"./EntryForm.js";import{I as C,J as w,U as T,X as E,Z as D,_ as O,a as k,at as A,b as j,g as M,nt as ee,r as te,st as ne,t as re,x as N}from"./words.js";import{t as P}from"./Fold.js";import{n as F,r as I}from"./providers.js";import{n as L}from"./Copy.js";import{t as R}from"./Advice.js";import{c as z,s as B}from"./Fields.js";import{t as V}from"./Loaded.js";var H=[`gmail`,`microsoft`,`other`]
,U=[`oauth_token_url`,`oauth_client_id`,`oauth_client_secret`,`oauth_scope`]
,W=[`smtp`,`from`,`username`,`password`,`connections`,...U]
,G=/^https:\/\/login\.microsoftonline\.com\/([^/]*)\/oauth2\/v2\.0\/token$/
,K={gmail:{values:{imap:`imaps://imap.gmail.com`,smtp:`smtp://smtp.gmail.com:587?tls=required`,authentication_server:`mx.google.com`},asks:[`from`,`password`]},microsoft:{values:{imap:`imaps://outlook.office365.com`,smtp:`smtp://smtp.office365.com:587?tls=required`,microsoft_authentication:!0,connections:1},asks:[`from`,`oauth_client_id`,`oauth_client_secret`]},other:{values:{},asks:[`imap`,`smtp`,`from`,`username`,`password`,`authentication_server`]}}
;function q({label:e,help:t,children:n}){let i=_()
,a={id:i,"aria-describedby":`${i}-notes`}
;return r(`div`,{class:`admin-field`,children:[r(`div`,{class:`name`,children:r(`label`,{for:i,children:e})}),r(`div`,{children:[r(`div`,{class:`control`,children:n(a)}),r(`div`,{id:`${i}-notes`,class:`admin-notes`,children:r(`p`,{class:`soft`,children:t})})]})]})}
function J({stored:e,values:t,keys:n}){let i=y()
,a=e=>Object.keys(e).every(n=>[`smtp`,`connections`].includes(n)||e[n]===t[n])
,o=H.find(e=>a(K[e].values))??`other`
,s=(n=`other`)=>{let r=[...Object.keys(K[o].values),...U,`oauth_refresh_token`,`password`,`authentication_server`,`microsoft_authentication`]
;i.put(e,{...r.reduce((e,t)=>A(e,t,void 0),t),...K[n].values})
}
,c=n=>i.put(e,A(t,`oauth_token_url`,n?`https://login.microsoftonline.com/${n}/oauth2/v2.0/token`:void 0))
,{asks:l}=K[o]
,u=e.base?[]:[...K.other.asks,`microsoft_authentication`]
,d=n=>x(i,e).errors.some(e=>e.key===n)||n in t&&!(n in K[o].values)
,f=n.filter(e=>!l.includes(e)&&(!u.includes(e)||d(e)))
;return r(p,{children:[r(`div`,{class:`admin-fields`,children:[r(q,{label:I(`mailbox.provider`),help:I(`mailbox.${o}.help`),children:e=>r(`select`,{...e,class:`field`,value:o,onChange:({currentTarget:e})=>s(H[e.selectedIndex]),children:H.map(e=>r(`option`,{value:e,children:I(`mailbox.${e}`)},e))})}),o===`microsoft`&&r(q,{label:I(`mailbox.tenant`),help:I(`mailbox.tenant.help`),children:e=>r(`input`,{...e,class:`field`,autocomplete:`off`,value:G.exec(String(t.oauth_token_url))?.[1]??``,onInput:({currentTarget:e})=>c(e.value.replace(/[^\w.-]/g,``))})})]}),r(S,{stored:e,only:l}),!e.base&&j(`mail`)===0&&r(ie,{version:e.version,values:t}),r(S,{stored:e,only:f})]})}
function ie({version:e,values:t}){let n=y()
,i={section:`mail`,name:``,version:e}
,a=t.oauth_refresh_token?void 0:W.reduce((e,n)=>A(e,n,t[n]),{})
,o=l(a!==void 0&&ee(n.find(i)?.values,a))
;g(()=>{o.value&&n.put(i,a)
},[JSON.stringify(a)]);
let s=e=>{o.value=e,n.put(i,e?a:void 0)
}
;return a?r(`div`,{class:`admin-fields`,children:r(q,{label:I(`mailbox.share`),help:I(`mailbox.share.help`),children:e=>r(`input`,{...e,type:`checkbox`,class:`toggle`,checked:o.value,onChange:({currentTarget:e})=>s(e.checked)})})}):null}
var Y=[`api_url`,`media_hosts`,`paid`,`upstream`,`share`,`template`]
;function ae({stored:e,values:t,provider:n}){let i=y().find({section:`messaging`,name:``})
,a=y().find({section:`service`,name:String(t.service)})
,o=e=>e!==`kind`&&(n!==`email`||e in t||!Y.includes(e))
,s=T(N(`channel`),t).map(({name:e})=>e)
;return r(p,{children:[n&&r(P,{title:`${re(n)}: ${I(`guide`)}`,reveal:!e.base,children:r(`ol`,{class:`channel-guide`,children:I(`${n}.guide`).split(`
`).map(e=>r(`li`,{children:e},e))})}),i&&!i.base&&r(S,{stored:i,only:[`public_url`]}),n===`email`&&!C.value?r(J,{stored:e,values:t,keys:s.filter(o)}):r(S,{stored:e,only:C.value?void 0:s.filter(o)}),a&&!a.base&&r(p,{children:[r(`h2`,{children:I(`service.new`,{name:te(a)})}),r(`p`,{class:`soft`,children:I(`service.about`)}),r(S,{stored:a,only:[`queue`,`hours`,`flow`]})]})]})}
var oe={whatsapp:`meta`,messenger:`meta`,instagram:`meta`,telegram:`telegram`}
,X=(e,t=!1)=>u(`POST /v1/admin/channels/{name}/check`,{path:{name:e},body:{register:t},timeoutMs:M})
;function Z({state:e,children:t}){let i={passed:a,failed:n,pending:o}[e]
;return r(`div`,{class:`channel-check is-${e}`,children:[r(i,{}),r(`div`,{children:[r(`span`,{class:`unseen`,children:[I(e),` `]}),t]})]})}
function se({name:e,provider:t,onEdit:n}){let{data:i,problem:a}=h(()=>X(e),`${e} ${O.value}`)
,{busy:o,error:s,run:l}=f(k)
,[u,d]=[i.value,t&&oe[t]]
,p=o.value||!u&&!a.value
,m=t=>({"aria-disabled":p,onClick:()=>p||l(async()=>i.value=await X(e,t))})
;return r(`div`,{class:`channel-columns`,children:[r(`div`,{children:[r(`h2`,{children:I(`check`)}),r(`div`,{class:`admin-rows`,role:`status`,children:[u?.findings.map(({text:e,fix:t})=>r(Z,{state:t?`failed`:`passed`,children:[r(R,{text:e}),t&&r(`p`,{class:`soft`,children:r(R,{text:t})})]},e)),p&&r(Z,{state:`pending`,children:I(`checking`)})]}),r(v,{text:s.value||(!u&&a.value?k(a.value.details):``)}),r(`div`,{class:`row wrap`,children:[r(c,{...m(!1),children:I(`check.again`)}),u?.usable===!1&&r(c,{onClick:n,children:I(`check.edit`)})]})]}),u?.webhook&&r(`div`,{children:[r(`h2`,{children:I(`webhook`)}),d&&r(`div`,{class:`admin-rows`,children:[r(c,{...m(!0),children:I(`register`)}),r(`p`,{class:`soft`,children:I(`register.${d}`)})]}),d!==`telegram`&&r(Q,{...u.webhook})]})]})}
function Q({url:e,verify_token:t,fields:n,instructions:i}){let a=[[I(`webhook.url`),e],[I(`webhook.token`),t],[I(`webhook.fields`),n.join(`, `)]]
;return r(p,{children:[r(`p`,{children:r(R,{text:i})}),a.map(([e,t])=>t&&r(`div`,{class:`labelled`,children:[r(`span`,{class:`soft`,children:e}),r(L,{text:t,label:e})]},e))]})}
var $=30
;function ce(e){let t=h(()=>X(e.stored.name),e.stored.name)
,n=l(``)
;return r(V,{resource:t,children:({usable:t,findings:i,templates:a})=>{if(!t)return r(b,{kind:`error`,children:r(R,{text:i[0]?.text??``})});let o=a.filter(({name:e,text:t})=>m(`${e} ${d(e)} ${t}`).includes(m(n.value)))
;return r(p,{children:[r(`p`,{children:I(a.length>0?`templates.help`:`templates.none`)}),a.length>$&&r(`div`,{class:`row wrap admin-search`,children:[r(B,{label:I(`templates.search`),onSearch:e=>n.value=e}),r(`span`,{class:`soft`,role:`status`,children:I(`templates.shown`,{shown:Math.min($,o.length),count:a.length})})]}),o.slice(0,$).map(t=>r(le,{...e,template:t},t.key))]})}})}
function le({stored:e,values:t,template:n}){let a=y()
,{name:o,language:s,text:c,parameters:l,header:u}=n
,f=e=>Object.entries(w(e?.template)).find(([e,t])=>(E(t,`name`)??e)===o&&(E(t,`language`)??`en`)===s)
,[p,m]=[f(t),f(e.base)]
,h=(n,r)=>{let i=A(t.template,n,r)
;a.put(e,A(t,`template`,D(i)?void 0:i))
}
,g=()=>{let e=m?.[0]??n.key
;for(let r=2
;E(t.template,e);r+=1)e=`${n.key}-${r}`;
h(e,m?.[1]??{name:o,language:s,text:c,...l.length>0&&{parameters:l},...u&&{header:u}})
}
;return r(`div`,{class:`channel-template`,children:[r(z,{checked:p!==void 0,onToggle:()=>p?h(p[0],void 0):g(),children:[r(`b`,{children:d(o)}),` (`,s.replace(`_`,`-`),`)`]}),r(`p`,{class:`soft`,dir:`auto`,children:c.replace(/\{\{(\d+)\}\}/g,(e,t)=>I(`templates.value`,{number:t}))}),p&&u&&r(i,{label:I(`templates.header`),type:`url`,value:String(E(p[1],`header_url`)??``),onInput:({currentTarget:e})=>h(p[0],A(p[1],`header_url`,e.value||void 0))})]})}
var ue=1e3
,de=600
;function et(e){let t=l(0)
;return r(p,{children:[r(tt,{...e},t.value),r(c,{onClick:()=>t.value+=1,children:I(`test.again`)})]})}
function tt({name:t,isEmail:n}){let i=e({})
,a=l(0)
,o=h(async()=>{let e=await u(`POST /v1/admin/channels/{name}/test`,{path:{name:t},body:i.current})
;return i.current={phrase:e.phrase,since:e.since},a.value+=1,e},t)
,s=a.value>de
,c=!!o.data.value?.problem&&!o.problem.value&&!s
;return g(()=>c?ne(o,ue):void 0,[c]),r(V,{resource:o,children:e=>r(p,{children:[r(`h2`,{children:I(n?`test.email`:`test.send`)}),r(`div`,{class:`channel-phrase`,children:r(L,{text:e.phrase,label:I(`step.test`)})}),r(`p`,{class:`soft`,children:I(`test.help`)}),r(nt,{isEmail:n,...e,failed:e.failed||s})]})})}
function nt({session:e,sent:t,delivered:n,failed:i,problem:a,isEmail:o}){let s=r(`p`,{class:`soft`,children:[r(R,{text:a?.fix??``}),` `,o&&!e&&I(`test.emailHint`)]})
;return r(p,{children:[r(`div`,{class:`admin-rows`,role:`status`,children:[e&&r(Z,{state:`passed`,children:I(`test.received`)}),t&&r(Z,{state:`passed`,children:I(`test.sent`)}),n&&r(Z,{state:`passed`,children:I(`test.delivered`)}),a&&!i&&r(Z,{state:`pending`,children:I(t?`test.delivering`:e?`test.sending`:`test.waiting`)}),a&&i&&r(Z,{state:`failed`,children:[r(R,{text:a.text}),s]}),!a&&r(b,{children:[r(`b`,{children:I(`test.passed`)}),` `,!n&&I(`test.noReceipts`)]})]}),a&&!i&&r(`details`,{children:[r(`summary`,{children:I(`test.stuck`)}),s]})]})}
var rt=[`account`,`connect`,`templates`,`test`]
;function it({stored:n,values:i,status:a}){let o=y().find(n)!==void 0
,l=e(null)
,[u,d]=[F(i.kind),!n.base]
,f=rt.filter(e=>e!==`templates`||u===`whatsapp`)
,m=!d&&f.find(e=>e===t.value.step)||`account`
,h=f[f.indexOf(m)+1]
;g(()=>{d&&s({step:`connect`})
},[d,t.value.step]);
let _=e=>{s({step:e},{step:!0}),l.current?.focus()
}
;return r(p,{children:[r(`ol`,{class:`channel-steps`,"aria-label":I(`steps`),children:f.map((e,t)=>r(`li`,{children:r(`button`,{type:`button`,"aria-current":e===m&&`step`,disabled:d&&t>0,onClick:()=>_(e),children:[r(`span`,{"aria-hidden":`true`,children:t+1}),I(`step.${e}`)]})},e))}),r(`section`,{class:`channel-step`,"aria-label":I(`step.${m}`),tabIndex:-1,ref:l,children:[m===`account`&&a,m===`account`&&r(ae,{stored:n,values:i,provider:u}),o&&(m===`connect`||m===`test`)&&r(b,{children:I(`unapplied`)}),m===`connect`&&r(se,{name:n.name,provider:u,onEdit:()=>_(`account`)}),m===`templates`&&r(ce,{stored:n,values:i}),m===`test`&&r(et,{name:n.name,isEmail:u===`email`}),d?r(`p`,{class:`soft`,children:I(`applyFirst`)}):h&&r(c,{primary:!o,onClick:()=>_(h),children:I(`next`,{step:I(`step.${h}`)})})]})]})}
export{it as default};