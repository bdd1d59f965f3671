import{$r as e,Ct as t,Gt as n,Jr as r,Lt as i,Nr as a,Or as o,Qr as s,Rr as c,Rt as l,S as u,Vr as d,Wt as f,Xr as p,Zr as m,ai as h,dt as g,gt as _,ii as v,ni as y,on as b,ti as x,ut as S,wn as C,xn as w,yn as T}from"./shared.js";import{$ as E,B as D,D as O,G as k,H as A,I as ee,J as j,K as M,O as te,Q as ne,R as N,U as re,X as P,Z as F,_ as ie,a as ae,at as I,c as oe,d as se,et as ce,f as le,h as ue,l as de,lt as L,m as et,nt as R,o as tt,p as nt,q as z,r as rt,s as B,t as V,z as H}from"./words.js";import{n as it,r as at,t as ot}from"./Fold.js";import{a as st,t as ct}from"./Link.js";var U=v({section:``,isNew:!1,errors:[],warnings:[]})
;function W(e,t,n){let r=t.join(`.`)
;return e.filter(({key:e=``})=>{let t=e===`password`&&r===`password_hash`?r:e.replaceAll(`"`,``)
;return t===r||n&&t.startsWith(`${r}.`)})}
var G=(e,t)=>e.includes(t)?e.filter(e=>e!==t):[...e,t]
;function K({schema:e,base:t,onChange:n},r){let i=H(e)
;R(r,z(t??i))?n(t):n(r.length===0&&i===void 0?void 0:r)
}
function q({checked:e,onToggle:t,children:n}){return C(`label`,{class:`admin-check`,children:[C(`input`,{type:`checkbox`,checked:e,onChange:t}),C(`span`,{dir:`auto`,children:n})]})}
function J({label:e,onRemove:n}){return C(t,{bare:!0,small:!0,icon:i,iconLabel:L(`form.removeLabel`,{label:e}),onClick:({currentTarget:e})=>{let t=e.closest(`.admin-field`)
;n(),requestAnimationFrame(()=>{document.activeElement===document.body&&[...t?.querySelectorAll(`input, button, select`)??[]].pop()?.focus()
})
}})}
function lt(e){let{schema:t,path:n,value:r}=e
,i=z(r??H(t)).map(e=>String(e).trim().toLowerCase())
,a=e=>n[0]===`identify`&&i.includes(e)?` (${i.indexOf(e)+1})`:``
;return C(`div`,{class:`admin-checks`,children:N(D(t)).map(t=>C(q,{checked:i.includes(t),onToggle:()=>K(e,G(i,t)),children:V(t)+a(t)},t))})}
function ut(e){let{schema:t,path:n,value:r,label:i}=e
,a=z(r??H(t))
,o=d(a)
,s=e=>e.filter(e=>e!==``)
,c=R(s(o.value),a)?o.value:a
,l=t=>{o.value=t,K(e,s(t))
}
;return C(`div`,{class:`admin-rows`,children:(c.at(-1)===``?c:[...c,``]).map((e,r)=>C(`div`,{class:`row`,children:[C(Q,{schema:D(t),path:[...n,String(r+1)],value:e,base:void 0,label:i,required:!1,input:{"aria-label":L(`form.item`,{label:i,number:r+1})},onChange:e=>l(c.toSpliced(r,1,e??``))}),e!==``&&C(J,{label:String(e),onRemove:()=>l(c.toSpliced(r,1))})]},r))})}
function dt({schema:e,path:n,value:r,base:i,label:a,onChange:o}){let s=D(e)
,c=s[`x-kind`]===`table`
,l=d(``)
,u=l.value.trim()
,f=(e,t)=>{let n=I(r,e,t)
;o(F(n)&&!R(i,{})?void 0:n)
}
,p=u!==``&&P(r,u)===void 0
,m=()=>{p&&(f(u,c?{}:``),l.value=``)
}
;return C(`div`,{class:`admin-rows`,children:[Object.entries(j(r)).map(([e,t])=>{let r={schema:s,path:[...n,e],value:t,base:P(i,e)}
;return c?C(Y,{title:e,onRemove:()=>f(e,void 0),children:C($,{...r,onChange:t=>f(e,t)})},e):C(`div`,{class:`row`,children:[C(`span`,{class:`map-key`,dir:`auto`,children:e}),C(Q,{...r,label:e,required:!0,input:{"aria-label":e},onChange:t=>f(e,t??``)}),C(J,{label:e,onRemove:()=>f(e,void 0)})]},e)}),C(`div`,{class:`row`,children:[C(`input`,{class:`field`,dir:`auto`,"aria-label":L(`form.newName`,{label:a}),value:l.value,onInput:({currentTarget:e})=>l.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&m()}),C(t,{icon:b,"aria-label":L(`form.addTo`,{label:a}),onClick:m,children:L(`form.add`)})]})]})}
function en(e){let{schema:n,path:r,value:i,base:a,label:o}=e
,s=z(i)
,c=e=>s.toSpliced(e-1,2,...s.slice(e-1,e+1).reverse())
;return C(`div`,{class:`admin-rows`,children:[s.map((t,i)=>C(Y,{title:L(`form.item`,{label:o,number:i+1}),onRemove:()=>K(e,s.toSpliced(i,1)),onMoveUp:i>0?()=>K(e,c(i)):void 0,children:C($,{schema:D(n),path:[...r,String(i+1)],value:t,base:z(a)[i],onChange:t=>K(e,s.with(i,t))})},i)),s.length<(n.maxItems??1/0)&&C(t,{icon:b,"aria-label":L(`form.addTo`,{label:o}),onClick:()=>K(e,[...s,{}]),children:L(`form.add`)})]})}
function Y({title:e,onRemove:n,onMoveUp:r,children:i}){return C(`div`,{class:`admin-item`,role:`group`,"aria-label":e,children:[C(`div`,{class:`row`,children:[C(`b`,{class:`grow cut`,dir:`auto`,children:e}),r&&C(t,{bare:!0,small:!0,icon:T,iconLabel:L(`form.moveUp`,{label:e}),onClick:r}),C(J,{label:e,onRemove:n})]}),i]})}
function tn({schema:e,path:t,value:n,label:r,input:i,onChange:s}){let c=ce(n)?n:I({},``,n)
,l=d([])
,u=[...new Set([...l.value,...Object.keys(c)])].filter(Boolean).sort()
,f=(e,t)=>{let n=I(c,e,t||void 0)
;s(Object.keys(n).some(Boolean)?n:n[``])
}
,p=(e,n)=>C(`textarea`,{...n,class:`field`,rows:t.at(-1)===`label`||t.at(-1)===`headline`?1:2,dir:`auto`,value:String(P(c,e)??``),onInput:({currentTarget:t})=>{l.value=u,f(e,t.value)
}})
;return C(`div`,{class:`admin-rows`,children:[p(``,{...i,placeholder:typeof e.default==`string`?e.default:``}),u.map(e=>C(`div`,{class:`row`,children:[C(`span`,{class:`map-key`,children:o(e)}),p(e,{lang:e,"aria-label":L(`form.translation`,{label:r,language:o(e)})})]},e)),C(`select`,{class:`field fit quiet`,"aria-label":L(`form.translateLabel`,{label:r}),value:``,onChange:({currentTarget:e})=>l.value=[...u,e.value],children:[C(`option`,{value:``,children:L(`form.translate`)}),a.filter(e=>!u.includes(e)).map(e=>C(`option`,{value:e,children:o(e)},e))]})]})}
var X=[`mon`,`tue`,`wed`,`thu`,`fri`,`sat`,`sun`]
,nn=`(${X.join(`|`)})`
,rn=RegExp(`^${nn}(?:-${nn})? (\\d\\d:\\d\\d)?-(\\d\\d:\\d\\d)?$`)
;function an(e){let t=X.map(()=>[])
;for(let n
 of e){let e=rn.exec(n.trim().toLowerCase().replace(/^24\/7$/,`mon-sun 00:00-24:00`))
;if(!e)return;let[,r=``,i=r,a=``,o=``]=e
,s=X.indexOf(r)
,c=(X.indexOf(i)-s+7)%7+1
;for(let e=s
;e<s+c;e+=1)t[e%7]?.push({from:a,to:o===`24:00`?`00:00`:o})
}return t}
function on(e){let t=e.map(e=>e.map(({from:e,to:t})=>`${e}-${t===`00:00`?`24:00`:t}`))
;return t.flatMap((e,n)=>{let r=n=>t[n]?.join()===e.join()
;if(r(n-1))return[];let i=n
;for(;r(i+1);)i+=1;
return e.map(e=>`${X[n]}${i>n?`-${X[i]}`:``} ${e}`)})}
var sn={from:`09:00`,to:`17:00`}
,cn=e=>new Intl.DateTimeFormat(c.value,{weekday:`long`}).format(new Date(2024,0,1+e))
;function ln(e){let n=an(z(e.value).map(String))
,i=r(()=>n!==void 0,[])
;if(!n||!i)return C(ut,{...e});let a=t=>K(e,on(t))
;return C(`div`,{class:`admin-week`,children:[n.map((e,t)=>C(un,{name:cn(t),ranges:e,onChange:e=>a(n.with(t,e))},t)),C(`div`,{class:`row wrap`,children:[C(t,{small:!0,icon:l,onClick:()=>a(n.map((e,t)=>t<5?n[0]??[]:e)),children:L(`hours.copy`)}),C(t,{small:!0,onClick:()=>a(n.map(()=>[{from:`00:00`,to:`00:00`}])),children:L(`hours.always`)})]})]})}
function un({name:e,ranges:n,onChange:r}){let i=(t,i,a)=>C(`input`,{type:`time`,class:`field fit`,"aria-label":L(`hours.${a}`,{day:i===0?e:`${e} ${i+1}`}),value:t[a],onInput:({currentTarget:e})=>r(n.with(i,{...t,[a]:e.value}))})
,a={from:n.at(-1)?.to??``,to:``}
;return C(`div`,{class:`weekday`,children:[C(q,{checked:n.length>0,onToggle:()=>r(n.length>0?[]:[sn]),children:e}),C(`div`,{class:`admin-rows`,children:[n.length===0&&C(`span`,{class:`soft closed`,children:L(`hours.closed`)}),n.map((o,s)=>C(`div`,{class:`row wrap`,children:[i(o,s,`from`),`–`,i(o,s,`to`),s===0?C(t,{bare:!0,small:!0,icon:b,iconLabel:L(`hours.add`,{day:e}),onClick:()=>r([...n,a])}):C(J,{label:`${e} ${s+1}`,onRemove:()=>r(n.toSpliced(s,1))}),o.to&&o.to<=o.from&&C(`span`,{class:`soft small-text`,children:L(o.to===`00:00`?`hours.midnight`:`hours.nextDay`)})]},s))]})]})}
function dn(e){let n=z(e.value).map(String)
,r=d(``)
,i=()=>{r.value&&K(e,[...new Set([...n,r.value])].sort()),r.value=``
}
;return C(`div`,{class:`admin-rows`,children:[C(`ul`,{class:`admin-checks`,children:n.map(t=>C(`li`,{class:`chip`,children:[t,C(J,{label:t,onRemove:()=>K(e,n.toSpliced(n.indexOf(t),1))})]},t))}),C(`div`,{class:`row`,children:[C(`input`,{type:`date`,class:`field fit`,"aria-label":L(`hours.date`),value:r.value,onInput:({currentTarget:e})=>r.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&i()}),C(t,{icon:b,"aria-label":L(`form.addTo`,{label:e.label}),onClick:i,children:L(`form.add`)})]})]})}
var er=[`tls`,`starttls`,`none`]
,tr={imap:{tls:`993`,starttls:`143`,none:`143`},smtp:{tls:`465`,starttls:`587`,none:`25`}}
;function nr(e,t){if(!t)return{host:``,port:``,encryption:e===`imap`?`tls`:`starttls`};let[,n,r,i=``,a]=/^(\w+):\/\/([^:/@?]+|\[.+\])(?::(\d+))?\/?(?:\?tls=(none|required))?$/.exec(t)??[]
;if(r&&(n!==`smtp`||a))return{host:r,port:i,encryption:n===`${e}s`?`tls`:a===`none`?`none`:`starttls`}}
function rr(e,{host:t,port:n,encryption:r}){let i=t.trim()
;if(!i||/^(\w+:\/\/|file:)/.test(i))return i||void 0;let a={tls:``,starttls:e===`smtp`?`?tls=required`:``,none:`?tls=none`}[r]
,o=n&&!/:\d+$/.test(i)?`${i}:${n}`:i
;return`${e}${r===`tls`?`s`:``}://${o}${a}`}
function ir({path:e,value:n,label:r,input:i,onChange:a}){let o=e[0]===`imap`?`imap`:`smtp`
,s=d(null)
,c=String(n??``)
;if(E(n)){let e=c.replace(/^\(hidden[^)]*\)\s*(\w+:\/\/)?/,``)
;return C(`div`,{class:`row`,children:[C(`input`,{...i,class:`field stored`,readOnly:!0,value:e||L(`secret.stored`)}),C(t,{"aria-label":L(`secret.replaceLabel`,{label:r}),onClick:()=>a(void 0),children:L(`secret.replace`)})]})}let l=nr(o,c)??{host:c,port:``,encryption:`starttls`}
,u=s.value&&s.value.value===n?s.value.server:l
,f=e=>{let t={...u,...e}
;s.value={server:t,value:rr(o,t)},a(s.value.value)
}
,p=e=>f({port:e,encryption:[`tls`,`starttls`].find(t=>tr[o][t]===e)??u.encryption})
;return C(`div`,{class:`admin-rows`,children:[C(`input`,{...i,class:`field`,autocomplete:`off`,spellcheck:!1,placeholder:`${o}.example.com`,value:u.host,onInput:({currentTarget:e})=>f({host:e.value})}),u.host!==n&&C(`div`,{class:`row wrap`,children:[C(`span`,{"aria-hidden":`true`,children:L(`mail.port`)}),C(`input`,{class:`field short`,inputMode:`numeric`,"aria-label":`${r}: ${L(`mail.port`)}`,placeholder:tr[o][u.encryption],value:u.port,onInput:({currentTarget:e})=>p(e.value.replace(/\D/g,``))}),C(`select`,{class:`field fit`,"aria-label":`${r}: ${L(`mail.encryption`)}`,value:u.encryption,onChange:({currentTarget:e})=>f({encryption:er[e.selectedIndex]??`tls`}),children:er.map(e=>C(`option`,{value:e,children:L(`mail.${e}`)},e))})]})]})}
function ar({value:e,input:t,onChange:n}){let r=new Date(String(e))
,i=new Date(r.getTime()-r.getTimezoneOffset()*6e4)
;return C(`input`,{...t,type:`datetime-local`,class:`field fit`,max:`9999-12-31T00:00`,value:i.toJSON()?.slice(0,16)??``,onInput:({currentTarget:e})=>n(new Date(e.value).toJSON()?.replace(`.000`,``))})}
function or({value:e,input:n,onChange:r}){let i=m(null)
,a=`[${L(`mail.agent`)}]`
,o=()=>r(i.current?.value.replaceAll(a,`{{ agent }}`)||void 0)
,s=()=>{i.current?.setRangeText(a,i.current.selectionStart,i.current.selectionEnd,`end`),i.current?.focus(),o()
}
;return C(`div`,{class:`admin-rows`,children:[C(`textarea`,{...n,ref:i,class:`field`,dir:`auto`,rows:4,value:String(e??``).replace(/\{\{( agent |agent)\}\}/g,a),onInput:o}),C(t,{small:!0,onClick:s,children:L(`mail.agent`)})]})}
var sr=200
;function cr({label:e,onSearch:t}){let n=m(void 0)
;return x(()=>()=>clearTimeout(n.current),[]),C(`input`,{type:`search`,class:`field`,dir:`auto`,"aria-label":e,placeholder:e,onInput:({currentTarget:{value:e}})=>{clearTimeout(n.current),n.current=setTimeout(()=>t(e.trim()),sr)
}})}
var lr=20
,ur=[1,2,3,4,5]
;function Z(e,t,n){let i=st()
,a=d(``)
,o=g(()=>te(e,{q:a.peek(),limit:lr}),e,`${ie} ${a}`)
,s=r(()=>t,[])
,{entries:c=[],built_in:l=[],total:u=0}=o.data.value??{}
,f=i.entries.value.filter(t=>t.section===e)
,m=(t,n)=>({name:t,label:rt({section:e,name:t,values:n})})
,h=p(U)
,v=t=>h.section===e&&h.name===t
,b=[...l.map(e=>m(e)),...c.map(({name:e,values:t})=>m(e,t)),...f.map(({name:e,values:t})=>m(e,t))].filter(({name:e})=>!v(e)&&!f.some(t=>t.name===e&&!t.values))
,x=new Map(b.map(e=>[e.name,e]))
,S=[...new Set([...s,...x.keys(),...t])].map(e=>x.get(e)??m(e))
,w=e=>S.some(t=>t!==e&&t.label===e.label)
,T=S.map(e=>w(e)?{...e,label:`${e.label} (${e.name})`}:e)
,E=o.data.value!==null&&T.length===0&&!a.value
;return{options:T,search:C(y,{children:[(u>lr||a.value)&&C(y,{children:[C(cr,{label:L(`reference.search`,{label:n}),onSearch:e=>a.value=e}),C(`span`,{class:`soft small-text`,role:`status`,children:L(`reference.found`,{shown:c.length,count:u})})]}),E&&C(`p`,{class:`soft`,children:[L(`reference.none`),` `,C(ct,{to:{section:e},children:se(e)})]}),C(_,{text:o.problem.value?ae(o.problem.value.details):``})]}),isNone:E}}
function dr({schema:e,value:t,label:n,required:r,input:i,onChange:a,noneLabel:o}){let{options:s,search:c,isNone:l}=Z(e[`x-section`]??``,z(t).map(String),n)
;return C(`div`,{class:`admin-rows`,children:[C(`select`,{...i,class:`field`,value:String(t??``),onChange:({currentTarget:e})=>a(e.value||void 0),children:[C(`option`,{value:``,children:o??L(r?`form.choose`:`form.none`)}),s.map(({name:e,label:t})=>C(`option`,{value:e,children:t},e))]}),!(o&&l)&&c]})}
function ei(e){let{schema:t,value:n,label:r}=e
,i=z(n??H(t)).map(String)
,{options:a,search:o}=Z(D(t)[`x-section`]??``,i,r)
;return C(`div`,{class:`admin-rows`,children:[o,C(`div`,{class:`admin-checks`,children:a.map(({name:t,label:n})=>C(q,{checked:i.includes(t),onToggle:()=>K(e,G(i,t)),children:n},t))})]})}
function ti({value:e,base:t,label:n,onChange:r}){let{options:i,search:a}=Z(`skill`,Object.keys(j(e)),n)
,o=(n,i)=>{let a=I(e,n,i)
;r(F(a)&&!R(t,{})?void 0:a)
}
;return C(`div`,{class:`admin-rows`,children:[a,i.map(({name:t,label:n})=>{let r=P(e,t)
;return C(`div`,{class:`row skill`,children:[C(q,{checked:r!==void 0,onToggle:()=>o(t,r===void 0?1:void 0),children:n}),r!==void 0&&C(`select`,{class:`field fit`,"aria-label":L(`skill.levelOf`,{skill:n}),value:String(Number(r)),onChange:({currentTarget:e})=>o(t,Number(e.value)),children:ur.map(e=>C(`option`,{value:e,children:L(`skill.level`,{level:e})},e))})]},t)})]})}
var ni=[`created`,`message`,`queued`,`assigned`,`joined`,`left`,`closed`,`concluded`,`note`]
;function ri({schema:t,path:n,value:r,base:i,input:a,onChange:o}){let s=e()
,c=t[`x-kind`]===`integer`
,l=n[0]===`zone`?Intl.supportedValuesOf(`timeZone`):n[0]===`events`?ni:[]
,u={...a,class:`field ${c?`short`:``}`,dir:`auto`,value:String(r??``),placeholder:String(t.default??``),onInput:({currentTarget:{value:e}})=>o(c&&/^(0|-?[1-9]\d{0,14})$/.test(e)?Number(e):e||void 0)}
;return[`prompt`,`signature`,`text`].includes(n.at(-1)??``)||String(i).includes(`
`)?C(`textarea`,{rows:4,...u}):l.length===0?C(`input`,{autocomplete:`off`,...u}):C(y,{children:[C(`input`,{autocomplete:`off`,list:s,...u}),C(`datalist`,{id:s,children:l.map(e=>C(`option`,{value:e},e))})]})}
function ii({schema:e,value:t,base:n,input:r,onChange:i}){return e.default===void 0?C(`select`,{...r,class:`field`,value:t===void 0?``:String(M(t)),onChange:({currentTarget:e})=>i(e.value?M(e.value):void 0),children:[C(`option`,{value:``,children:L(`form.default`)}),C(`option`,{value:`true`,children:L(`value.yes`)}),C(`option`,{value:`false`,children:L(`value.no`)})]}):C(`input`,{...r,type:`checkbox`,class:`toggle`,checked:M(t??e.default),onChange:({currentTarget:{checked:t}})=>i(t===M(n??e.default)?n:t)})}
function ai({schema:e,value:t,base:n,required:r,input:i,onChange:a}){let o=t=>String(t??e.default??``).trim().toLowerCase()
;return C(`select`,{...i,class:`field`,value:o(t),onChange:({currentTarget:{value:e}})=>a(e===o(n)?n:e||void 0),children:[e.default===void 0&&C(`option`,{value:``,children:L(r?`form.choose`:`form.default`)}),N(e).map(e=>C(`option`,{value:e,children:V(e)},e))]})}
function oi({schema:e,path:t,value:n,label:r,input:i,onChange:a}){let o=et(e[`x-kind`])
,s=nt(e.default,o)
,c=d(null)
,l=nt(n,o)
,u=/keep$|period$/.test(t.at(-1)??``)
,{text:f,unit:p}=c.value&&c.value.value===n?c.value:{text:String(l?.count??n??``),unit:(l??s)?.unit??o[u?0:2]}
,m=o.filter((e,t)=>e===p||ee.value||t<(u?2:4))
,h=(e,t)=>{c.value={text:e,unit:t,value:ue(e,t,o)},a(c.value.value)
}
;return C(`div`,{class:`row`,children:[C(`input`,{...i,class:`field short`,inputMode:`decimal`,autocomplete:`off`,value:f,placeholder:s?.unit===p?String(s.count):``,onInput:({currentTarget:e})=>h(e.value,p)}),C(`select`,{class:`field fit`,"aria-label":L(`form.unit`,{label:r}),value:p.symbol,onChange:({currentTarget:e})=>h(f,m[e.selectedIndex]??p),children:m.map(({symbol:e,name:t})=>C(`option`,{value:e,children:tt(t,5).find(({type:e})=>e===`unit`)?.value},e))})]})}
function si(e){let{schema:t,value:n,base:r,onChange:i}=e
,[a=``]=N(t.anyOf?.[1])
,o=e=>String(e).trim().toLowerCase()===a
;return C(`div`,{class:`row wrap`,children:[C(oi,{...e,schema:{...t.anyOf?.[0],default:t.default},value:o(n)?void 0:n}),C(`label`,{class:`admin-check`,children:[C(`input`,{type:`checkbox`,checked:o(n),onChange:({currentTarget:{checked:e}})=>i(e?a:o(r)?void 0:r)}),V(a)]})]})}
var ci=()=>`whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`
;function li({schema:e,path:r,value:i,base:a,label:o,required:c,input:l,onChange:u}){let p=m(null)
,h=d(!1)
,g=d(!1)
;if(s(()=>{h.value&&p.current?.querySelector(`.field`)?.focus()
},[h.value]),E(i)&&!h.value){let e=String(i).replace(/^\(hidden[^)]*\)\s*/,``)
;return C(`div`,{class:`row`,children:[C(`input`,{...l,class:`field stored`,readOnly:!0,value:e?`${e}/…`:L(`secret.stored`)}),C(t,{"aria-label":L(`secret.replaceLabel`,{label:o}),onClick:()=>h.value=!0,children:L(`secret.replace`)}),!c&&C(t,{bare:!0,"aria-label":L(`form.removeLabel`,{label:o}),onClick:()=>u(void 0),children:L(`form.remove`)})]})}let _=e.description??``
,v=/\bPEM\b|JSON key|\.p8/.test(_)
,y=v||ne(i)||[`url`,`upstream`].includes(r.at(-1)??``)
,b={...l,class:`field`,spellcheck:!1,value:E(i)?``:String(i??``),placeholder:E(i)?L(`secret.unchanged`):``,onInput:({currentTarget:e})=>u(e.value||(h.value?a:void 0))}
,x=()=>{g.value=!0,u(ci())
}
;return C(`div`,{class:`row`,ref:p,children:[v?C(`textarea`,{rows:3,...b}):y||g.value?C(`input`,{autocomplete:`off`,...b}):C(`input`,{type:`password`,autocomplete:`new-password`,...b}),!y&&C(t,{bare:!0,icon:g.value?n:f,iconLabel:L(g.value?`secret.hide`:`secret.show`),onClick:()=>g.value=!g.value}),_.includes(`whsec_`)&&C(t,{onClick:x,children:L(`secret.generate`)})]})}
function ui(e){let{schema:n,value:r,base:i,label:a,input:o,onChange:s}=e
,c=z(r)
,l=z(i)
,u=c.length>0?c:[``]
;return C(`div`,{class:`admin-rows`,children:[u.map((t,r)=>h(li,{...e,key:u.length-r,schema:{...D(n),description:n.description},value:t,base:l[r-(u.length-l.length)],required:e.required&&u.length===1,label:r===0?a:L(`secret.previous`,{label:a}),input:r===0?o:{"aria-label":L(`secret.previous`,{label:a})},onChange:e=>{let t=e===void 0?u.toSpliced(r,1):u.with(r,e)
;s(t.length>1||Array.isArray(i)?t:t[0])
}})),l.length===1&&c.length===1&&C(t,{small:!0,onClick:()=>s([``,...l]),children:L(`secret.rotate`)})]})}
function di({value:e,onChange:n}){let r=st()
,{busy:i,error:a,run:o}=S(ae)
,s=e===void 0?`key.none`:E(e)?`key.stored`:`key.new`
;return C(`div`,{class:`admin-rows`,children:[C(`p`,{role:`status`,children:L(s)}),C(t,{disabled:i.value,onClick:()=>void o(async()=>n(await r.generateKey())),children:L(`key.generate`)}),C(_,{text:a.value})]})}
function ea(e,t){return t.at(-1)===`key_sha256`?!1:A(e)||![`list`,`map`,`named`,`tables`].includes(e[`x-kind`]??``)}
function Q(e){let{section:t,controls:n}=p(U)
,{schema:r,path:i}=e
,a=n?.[i.join(`.`)]
;if(a)return C(a,{...e});let o=`${t}.${i.join(`.`)}`
;if(o===`hours.open`)return C(ln,{...e});if(o===`hours.closed`)return C(dn,{...e});if(o===`key.key_sha256`)return C(di,{...e});if([`mail.smtp`,`channel.smtp`,`channel.imap`].includes(o))return C(ir,{...e});if(o===`channel.since`)return C(ar,{...e});if(o===`channel.signature`)return C(or,{...e});if(A(r))return r[`x-kind`]===`list`?C(ui,{...e}):C(li,{...e});switch(r[`x-kind`]){case`boolean`:return C(ii,{...e});case`choice`:return C(ai,{...e});case`duration`:case`size`:return C(oi,{...e});case`either`:return C(si,{...e});case`localized`:return C(tn,{...e});case`reference`:return C(dr,{...e});case`list`:return C(ta,{...e});case`map`:return i.at(-1)===`skills`?C(ti,{...e}):C(dt,{...e});case`named`:return C(dt,{...e});case`tables`:return C(en,{...e});default:return C(ri,{...e})}}
function ta(e){let t=D(e.schema)[`x-kind`]
;return C(t===`reference`?ei:t===`choice`?lt:ut,{...e})}
var na=`basics`
,ra=`advanced`
,ia=8
,aa=256
;function oa(e,t){let n=e[`x-groups`]
,r=!n||t.length<=ia
,i=({name:t})=>t===e[`x-tag`]
,a=e=>r||e.required||i(e)?na:e.schema[`x-group`]??ra
,o=e=>i(e)?-1:e.schema[`x-position`]??aa
,s=t.toSorted((e,t)=>o(e)-o(t))
;return[...new Set([na,...n??[],ra])].map(e=>({name:e,keys:s.filter(t=>a(t)===e)})).filter(e=>e.keys.length>0)}
function sa(e,t){let n=({schema:e})=>!e[`x-secret`]&&![`secret`,`localized`,`named`,`table`,`tables`].includes(e[`x-kind`]??``)
;return oa(e,t).flatMap(e=>e.keys.filter(({schema:t})=>e.name===`basics`||t[`x-kind`]===`reference`)).filter(e=>!e.ofVariant&&n(e)&&![`title`,`nick`,`email`].includes(e.name)).slice(0,4)}
function ca(e,t){let{section:n,field:r=``}=u.value
;return n===e&&`${r}.`.startsWith(`${t.join(`.`)}.`)&&u.value}
function $({schema:e,path:t,value:n,base:r,only:i,onChange:a}){let{section:o,isNew:s,errors:c}=p(U)
,l=re(e,n)
,u=({name:e})=>W(c,[...t,e],!0).length>0
,d=({name:t})=>t===`url`&&k(e,n)?.title===`knowledge`
,f=e=>i?i.includes(e.name):!(oe(o,[...t,e.name])||d(e))||u(e)
,m=(t,r)=>{let i=I(n,t,r)
;a((k(e,i)===k(e,n)?[]:l.filter(e=>e.ofVariant&&e.name!==t)).reduce((e,t)=>I(e,t.name,void 0),i))
}
,h=({name:i,schema:a,required:o},s,c)=>C(to,{schema:i===e[`x-tag`]?la(a,k(e,n)):a,path:[...t,i],value:P(n,i),base:P(r,i),required:o,isAlone:c.length===1,onChange:e=>m(i,e)},i)
,g=({name:e})=>!s&&!R(P(n,e),P(r,e))
,_=({name:e,keys:n})=>{let r=n.map(e=>ca(o,[...t,e.name])).find(Boolean)
,i=n.map(e=>de(o,[...t,e.name])).filter(t=>t!==B(e))
,a=r||n.find(u)?.name||n.some(g)||e===`appearance`
;return C(ot,{title:B(e),summary:i.join(` · `),reveal:a,children:C(`div`,{class:`admin-fields`,children:n.map(h)})},`#${e}`)}
,v=oa(e,l.filter(f))
;return C(`div`,{class:`admin-fields`,children:v.flatMap(e=>e.name===`basics`?e.keys.map(h):_(e))})}
var la=(e,t)=>({...e,"x-description":t?.[`x-description`]})
;function ua({id:e,schema:t,path:n,hasFields:r}){let{section:i,name:a,errors:o,warnings:s}=p(U)
;return C(`div`,{id:e,class:`admin-notes`,children:[W([...o,...s],n,!r).map(e=>C(`p`,{class:o.includes(e)?`error`:`warning`,children:[C(w,{size:`small`}),C(at,{text:e.message,section:i,name:a,path:n})]},e.message)),C(it,{section:i,path:n,schema:t}),(t[`x-level`]??0)>O.value&&C(`p`,{children:L(`form.level`,{level:t[`x-level`]??0})})]})}
var da
;for(let e
 of[`keydown`,`pointerdown`,`input`])addEventListener(e,()=>da=u.peek(),!0);
function eo(e){let t=m(null)
;return x(()=>{let n=t.current
;e&&e!==da&&n&&!n.querySelector(`.linked`)&&(n.scrollIntoView({block:n.offsetHeight>innerHeight/2?`start`:`center`}),(n.querySelector(`input, select, textarea, button`)??n).focus({preventScroll:!0}))
},[e]),t}
function to({isAlone:t,...n}){let{section:r,isNew:i,errors:a,inherited:o}=p(U)
,s=P(o,n.path.join(`.`))
,c=s===void 0?n:{...n,schema:{...n.schema,default:s}}
,{schema:l,path:u,value:d,base:f,required:m,onChange:h}=c
,g=e()
,_=ca(r,u)
,v=eo(_)
,y=de(r,u)
,b=l[`x-kind`]
,x=!R(d,f)
,S=b===`table`||b===`tables`||b===`named`
,w=W(a,u,!0).length>0
,T=C(ua,{id:`${g}-notes`,schema:l,path:u,hasFields:S})
;if(b===`table`){let e=C($,{...c,onChange:e=>h(F(e)&&!R(f,{})?void 0:e)})
;return C(`div`,{ref:v,children:t?e:C(ot,{title:y,reveal:_||x||w,children:[T,e]})})}let E=ea(l,u)
,D=E?`label`:`span`
,O={"aria-describedby":`${g}-notes`}
,k=E?{}:{role:`group`,"aria-labelledby":`${g}-label`,...O}
,j=x&&!i&&!S
,M=[`admin-field`,S&&`wide`,j&&`changed`,_&&`linked`].filter(Boolean).join(` `)
;return C(`div`,{ref:v,class:M,tabIndex:_?-1:void 0,"data-key":u.join(`.`),...k,children:[C(`div`,{class:t&&y===B(l[`x-group`]??``)&&!ee.value?`unseen`:`name`,children:[C(D,{id:`${g}-label`,...E&&{for:g},children:y}),ee.value&&C(`code`,{class:`soft`,children:u.at(-1)}),m&&C(`span`,{class:`soft small-text`,children:L(`form.required`)})]}),C(`div`,{children:[C(`div`,{class:`control`,children:C(Q,{...c,label:y,input:{id:g,...O,"aria-invalid":w||void 0}})}),j&&C(`p`,{class:`was`,children:A(l)&&f!==void 0?L(`form.wasSecret`):L(`form.was`,{value:le(l,f)})}),T]})]})}
export{ii as a,q as c,K as d,G as f,ea as i,Y as l,W as m,sa as n,dr as o,U as p,Q as r,cr as s,$ as t,J as u};