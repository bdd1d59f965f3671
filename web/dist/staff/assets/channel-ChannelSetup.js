import{$r as e,A as t,C as n,Et as r,Ft as i,Jn as a,Rt as o,Sn as s,Tn as c,Tt as l,Vr as u,Zr as d,ft as f,ni as p,pt as m,ti as h,vr as g,vt as _,w as v}from"./shared.js";import{a as y}from"./Link.js";import{t as b}from"./Notice.js";import{n as x,t as S}from"./EntryForm.js";import{I as C,J as w,U as T,X as E,Z as D,_ as O,a as k,at as A,b as j,g as M,nt as ee,r as te,st as ne,t as re,x as N}from"./words.js";import{t as P}from"./Fold.js";import{n as F,r as I}from"./providers.js";import{n as L}from"./Copy.js";import{t as R}from"./Advice.js";import{c as z,s as B}from"./Fields.js";import{t as V}from"./Loaded.js";var H=[`gmail`,`microsoft`,`other`]
,U=[`oauth_token_url`,`oauth_client_id`,`oauth_client_secret`,`oauth_scope`]
,W=[`smtp`,`from`,`username`,`password`,`connections`,...U]
,G=/^https:\/\/login\.microsoftonline\.com\/([^/]*)\/oauth2\/v2\.0\/token$/
,K={gmail:{values:{imap:`imaps://imap.gmail.com`,smtp:`smtp://smtp.gmail.com:587?tls=required`,authentication_server:`mx.google.com`},asks:[`from`,`password`]},microsoft:{values:{imap:`imaps://outlook.office365.com`,smtp:`smtp://smtp.office365.com:587?tls=required`,microsoft_authentication:!0,connections:1},asks:[`from`,`oauth_client_id`,`oauth_client_secret`]},other:{values:{},asks:[`imap`,`smtp`,`from`,`username`,`password`,`authentication_server`]}}
;function q({label:t,help:n,children:r}){let i=e()
,a={id:i,"aria-describedby":`${i}-notes`}
;return c(`div`,{class:`admin-field`,children:[c(`div`,{class:`name`,children:c(`label`,{for:i,children:t})}),c(`div`,{children:[c(`div`,{class:`control`,children:r(a)}),c(`div`,{id:`${i}-notes`,class:`admin-notes`,children:c(`p`,{class:`soft`,children:n})})]})]})}
function J({stored:e,values:t,keys:n}){let r=y()
,i=e=>Object.keys(e).every(n=>[`smtp`,`connections`].includes(n)||e[n]===t[n])
,a=H.find(e=>i(K[e].values))??`other`
,o=(n=`other`)=>{let i=[...Object.keys(K[a].values),...U,`oauth_refresh_token`,`password`,`authentication_server`,`microsoft_authentication`]
;r.put(e,{...i.reduce((e,t)=>A(e,t,void 0),t),...K[n].values})
}
,s=n=>r.put(e,A(t,`oauth_token_url`,n?`https://login.microsoftonline.com/${n}/oauth2/v2.0/token`:void 0))
,{asks:l}=K[a]
,u=e.base?[]:[...K.other.asks,`microsoft_authentication`]
,d=n=>x(r,e).errors.some(e=>e.key===n)||n in t&&!(n in K[a].values)
,f=n.filter(e=>!l.includes(e)&&(!u.includes(e)||d(e)))
;return c(p,{children:[c(`div`,{class:`admin-fields`,children:[c(q,{label:I(`mailbox.provider`),help:I(`mailbox.${a}.help`),children:e=>c(`select`,{...e,class:`field`,value:a,onChange:({currentTarget:e})=>o(H[e.selectedIndex]),children:H.map(e=>c(`option`,{value:e,children:I(`mailbox.${e}`)},e))})}),a===`microsoft`&&c(q,{label:I(`mailbox.tenant`),help:I(`mailbox.tenant.help`),children:e=>c(`input`,{...e,class:`field`,autocomplete:`off`,value:G.exec(String(t.oauth_token_url))?.[1]??``,onInput:({currentTarget:e})=>s(e.value.replace(/[^\w.-]/g,``))})})]}),c(S,{stored:e,only:l}),!e.base&&j(`mail`)===0&&c(ie,{version:e.version,values:t}),c(S,{stored:e,only:f})]})}
function ie({version:e,values:t}){let n=y()
,r={section:`mail`,name:``,version:e}
,i=t.oauth_refresh_token?void 0:W.reduce((e,n)=>A(e,n,t[n]),{})
,a=u(i!==void 0&&ee(n.find(r)?.values,i))
;h(()=>{a.value&&n.put(r,i)
},[JSON.stringify(i)]);
let o=e=>{a.value=e,n.put(r,e?i:void 0)
}
;return i?c(`div`,{class:`admin-fields`,children:c(q,{label:I(`mailbox.share`),help:I(`mailbox.share.help`),children:e=>c(`input`,{...e,type:`checkbox`,class:`toggle`,checked:a.value,onChange:({currentTarget:e})=>o(e.checked)})})}):null}
var Y=[`api_url`,`media_hosts`,`paid`,`upstream`,`share`,`template`]
;function ae({stored:e,values:t,provider:n}){let r=y().find({section:`messaging`,name:``})
,i=y().find({section:`service`,name:String(t.service)})
,a=e=>e!==`kind`&&(n!==`email`||e in t||!Y.includes(e))
,o=T(N(`channel`),t).map(({name:e})=>e)
;return c(p,{children:[n&&c(P,{title:`${re(n)}: ${I(`guide`)}`,reveal:!e.base,children:c(`ol`,{class:`channel-guide`,children:I(`${n}.guide`).split(`
`).map(e=>c(`li`,{children:e},e))})}),r&&!r.base&&c(S,{stored:r,only:[`public_url`]}),n===`email`&&!C.value?c(J,{stored:e,values:t,keys:o.filter(a)}):c(S,{stored:e,only:C.value?void 0:o.filter(a)}),i&&!i.base&&c(p,{children:[c(`h2`,{children:I(`service.new`,{name:te(i)})}),c(`p`,{class:`soft`,children:I(`service.about`)}),c(S,{stored:i,only:[`queue`,`hours`,`flow`]})]})]})}
var oe={whatsapp:`meta`,messenger:`meta`,instagram:`meta`,telegram:`telegram`}
,X=(e,t=!1)=>a(`POST /v1/admin/channels/{name}/check`,{path:{name:e},body:{register:t},timeoutMs:M})
;function Z({state:e,children:t}){let n={passed:i,failed:s,pending:o}[e]
;return c(`div`,{class:`channel-check is-${e}`,children:[c(n,{}),c(`div`,{children:[c(`span`,{class:`unseen`,children:[I(e),` `]}),t]})]})}
function se({name:e,provider:t,onEdit:n}){let{data:r,problem:i}=m(()=>X(e),`${e} ${O.value}`)
,{busy:a,error:o,run:s}=f(k)
,[u,d]=[r.value,t&&oe[t]]
,p=a.value||!u&&!i.value
,h=t=>({"aria-disabled":p,onClick:()=>p||s(async()=>r.value=await X(e,t))})
;return c(`div`,{class:`channel-columns`,children:[c(`div`,{children:[c(`h2`,{children:I(`check`)}),c(`div`,{class:`admin-rows`,role:`status`,children:[u?.findings.map(({text:e,fix:t})=>c(Z,{state:t?`failed`:`passed`,children:[c(R,{text:e}),t&&c(`p`,{class:`soft`,children:c(R,{text:t})})]},e)),p&&c(Z,{state:`pending`,children:I(`checking`)})]}),c(_,{text:o.value||(!u&&i.value?k(i.value.details):``)}),c(`div`,{class:`row wrap`,children:[c(l,{...h(!1),children:I(`check.again`)}),u?.usable===!1&&c(l,{onClick:n,children:I(`check.edit`)})]})]}),u?.webhook&&c(`div`,{children:[c(`h2`,{children:I(`webhook`)}),d&&c(`div`,{class:`admin-rows`,children:[c(l,{...h(!0),children:I(`register`)}),c(`p`,{class:`soft`,children:I(`register.${d}`)})]}),d!==`telegram`&&c(Q,{...u.webhook})]})]})}
function Q({url:e,verify_token:t,fields:n,instructions:r}){let i=[[I(`webhook.url`),e],[I(`webhook.token`),t],[I(`webhook.fields`),n.join(`, `)]]
;return c(p,{children:[c(`p`,{children:c(R,{text:r})}),i.map(([e,t])=>t&&c(`div`,{class:`labelled`,children:[c(`span`,{class:`soft`,children:e}),c(L,{text:t,label:e})]},e))]})}
var $=30
;function ce(e){let n=m(()=>X(e.stored.name),e.stored.name)
,r=u(``)
;return c(V,{resource:n,children:({usable:n,findings:i,templates:a})=>{if(!n)return c(b,{kind:`error`,children:c(R,{text:i[0]?.text??``})});let o=a.filter(({name:e,text:n})=>t(`${e} ${g(e)} ${n}`).includes(t(r.value)))
;return c(p,{children:[c(`p`,{children:I(a.length>0?`templates.help`:`templates.none`)}),a.length>$&&c(`div`,{class:`row wrap admin-search`,children:[c(B,{label:I(`templates.search`),onSearch:e=>r.value=e}),c(`span`,{class:`soft`,role:`status`,children:I(`templates.shown`,{shown:Math.min($,o.length),count:a.length})})]}),o.slice(0,$).map(t=>c(le,{...e,template:t},t.key))]})}})}
function le({stored:e,values:t,template:n}){let i=y()
,{name:a,language:o,text:s,parameters:l,header:u}=n
,d=e=>Object.entries(w(e?.template)).find(([e,t])=>(E(t,`name`)??e)===a&&(E(t,`language`)??`en`)===o)
,[f,p]=[d(t),d(e.base)]
,m=(n,r)=>{let a=A(t.template,n,r)
;i.put(e,A(t,`template`,D(a)?void 0:a))
}
,h=()=>{let e=p?.[0]??n.key
;for(let r=2
;E(t.template,e);r+=1)e=`${n.key}-${r}`;
m(e,p?.[1]??{name:a,language:o,text:s,...l.length>0&&{parameters:l},...u&&{header:u}})
}
;return c(`div`,{class:`channel-template`,children:[c(z,{checked:f!==void 0,onToggle:()=>f?m(f[0],void 0):h(),children:[c(`b`,{children:g(a)}),` (`,o.replace(`_`,`-`),`)`]}),c(`p`,{class:`soft`,dir:`auto`,children:s.replace(/\{\{(\d+)\}\}/g,(e,t)=>I(`templates.value`,{number:t}))}),f&&u&&c(r,{label:I(`templates.header`),type:`url`,value:String(E(f[1],`header_url`)??``),onInput:({currentTarget:e})=>m(f[0],A(f[1],`header_url`,e.value||void 0))})]})}
var ue=1e3
,de=600
;function et(e){let t=u(0)
;return c(p,{children:[c(tt,{...e},t.value),c(l,{onClick:()=>t.value+=1,children:I(`test.again`)})]})}
function tt({name:e,isEmail:t}){let n=d({})
,r=u(0)
,i=m(async()=>{let t=await a(`POST /v1/admin/channels/{name}/test`,{path:{name:e},body:n.current})
;return n.current={phrase:t.phrase,since:t.since},r.value+=1,t},e)
,o=r.value>de
,s=!!i.data.value?.problem&&!i.problem.value&&!o
;return h(()=>s?ne(i,ue):void 0,[s]),c(V,{resource:i,children:e=>c(p,{children:[c(`h2`,{children:I(t?`test.email`:`test.send`)}),c(`div`,{class:`channel-phrase`,children:c(L,{text:e.phrase,label:I(`step.test`)})}),c(`p`,{class:`soft`,children:I(`test.help`)}),c(nt,{isEmail:t,...e,failed:e.failed||o})]})})}
function nt({session:e,sent:t,delivered:n,failed:r,problem:i,isEmail:a}){let o=c(`p`,{class:`soft`,children:[c(R,{text:i?.fix??``}),` `,a&&!e&&I(`test.emailHint`)]})
;return c(p,{children:[c(`div`,{class:`admin-rows`,role:`status`,children:[e&&c(Z,{state:`passed`,children:I(`test.received`)}),t&&c(Z,{state:`passed`,children:I(`test.sent`)}),n&&c(Z,{state:`passed`,children:I(`test.delivered`)}),i&&!r&&c(Z,{state:`pending`,children:I(t?`test.delivering`:e?`test.sending`:`test.waiting`)}),i&&r&&c(Z,{state:`failed`,children:[c(R,{text:i.text}),o]}),!i&&c(b,{children:[c(`b`,{children:I(`test.passed`)}),` `,!n&&I(`test.noReceipts`)]})]}),i&&!r&&c(`details`,{children:[c(`summary`,{children:I(`test.stuck`)}),o]})]})}
var rt=[`account`,`connect`,`templates`,`test`]
;function it({stored:e,values:t,status:r}){let i=y().find(e)!==void 0
,a=d(null)
,[o,s]=[F(t.kind),!e.base]
,u=rt.filter(e=>e!==`templates`||o===`whatsapp`)
,f=!s&&u.find(e=>e===v.value.step)||`account`
,m=u[u.indexOf(f)+1]
;h(()=>{s&&n({step:`connect`})
},[s,v.value.step]);
let g=e=>{n({step:e},{step:!0}),a.current?.focus()
}
;return c(p,{children:[c(`ol`,{class:`channel-steps`,"aria-label":I(`steps`),children:u.map((e,t)=>c(`li`,{children:c(`button`,{type:`button`,"aria-current":e===f&&`step`,disabled:s&&t>0,onClick:()=>g(e),children:[c(`span`,{"aria-hidden":`true`,children:t+1}),I(`step.${e}`)]})},e))}),c(`section`,{class:`channel-step`,"aria-label":I(`step.${f}`),tabIndex:-1,ref:a,children:[f===`account`&&r,f===`account`&&c(ae,{stored:e,values:t,provider:o}),i&&(f===`connect`||f===`test`)&&c(b,{children:I(`unapplied`)}),f===`connect`&&c(se,{name:e.name,provider:o,onEdit:()=>g(`account`)}),f===`templates`&&c(ce,{stored:e,values:t}),f===`test`&&c(et,{name:e.name,isEmail:o===`email`}),s?c(`p`,{class:`soft`,children:I(`applyFirst`)}):m&&c(l,{primary:!i,onClick:()=>g(m),children:I(`next`,{step:I(`step.${m}`)})})]})]})}
export{it as default};