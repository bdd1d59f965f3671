import{At as e,Hr as t,Kr as n,Lt as r,Mr as i,Qt as a,Rt as o,Ur as s,Vr as c,Wr as l,Xr as u,Yr as d,dn as f,gn as p,gt as m,it as h,jt as g,kr as _,lt as v,pn as y,qr as b,rt as x,w as S,wr as C,yr as w,zr as T}from"./shared.js";import{$ as E,B as D,D as ee,G as O,H as k,I as A,J as j,K as M,O as te,Q as ne,R as N,U as re,X as P,Z as F,_ as ie,a as ae,at as I,c as oe,d as se,et as ce,f as le,h as ue,l as de,lt as L,m as et,nt as R,o as tt,p as nt,q as z,r as rt,s as B,t as V,z as H}from"./words.js";import{n as it,r as at,t as ot}from"./Fold.js";import{a as st,t as ct}from"./Link.js";var U=d({section:``,isNew:!1,errors:[],warnings:[]})
;function W(e,t,n){let r=t.join(`.`)
;return e.filter(({key:e=``})=>{let t=e===`password`&&r===`password_hash`?r:e.replaceAll(`"`,``)
;return t===r||n&&t.startsWith(`${r}.`)})}
var G=(e,t)=>e.includes(t)?e.filter(e=>e!==t):[...e,t]
;function K({schema:e,base:t,onChange:n},r){let i=H(e)
;R(r,z(t??i))?n(t):n(r.length===0&&i===void 0?void 0:r)
}
function q({checked:e,onToggle:t,children:n}){return p(`label`,{class:`admin-check`,children:[p(`input`,{type:`checkbox`,checked:e,onChange:t}),p(`span`,{dir:`auto`,children:n})]})}
function J({label:t,onRemove:n}){return p(m,{bare:!0,small:!0,icon:e,iconLabel:L(`form.removeLabel`,{label:t}),onClick:({currentTarget:e})=>{let t=e.closest(`.admin-field`)
;n(),requestAnimationFrame(()=>{document.activeElement===document.body&&[...t?.querySelectorAll(`input, button, select`)??[]].pop()?.focus()
})
}})}
function lt(e){let{schema:t,path:n,value:r}=e
,i=z(r??H(t)).map(e=>String(e).trim().toLowerCase())
,a=e=>n[0]===`identify`&&i.includes(e)?` (${i.indexOf(e)+1})`:``
;return p(`div`,{class:`admin-checks`,children:N(D(t)).map(t=>p(q,{checked:i.includes(t),onToggle:()=>K(e,G(i,t)),children:V(t)+a(t)},t))})}
function ut(e){let{schema:t,path:n,value:r,label:a}=e
,o=z(r??H(t))
,s=i(o)
,c=e=>e.filter(e=>e!==``)
,l=R(c(s.value),o)?s.value:o
,u=t=>{s.value=t,K(e,c(t))
}
;return p(`div`,{class:`admin-rows`,children:(l.at(-1)===``?l:[...l,``]).map((e,r)=>p(`div`,{class:`row`,children:[p(Q,{schema:D(t),path:[...n,String(r+1)],value:e,base:void 0,label:a,required:!1,input:{"aria-label":L(`form.item`,{label:a,number:r+1})},onChange:e=>u(l.toSpliced(r,1,e??``))}),e!==``&&p(J,{label:String(e),onRemove:()=>u(l.toSpliced(r,1))})]},r))})}
function dt({schema:e,path:t,value:n,base:r,label:o,onChange:s}){let c=D(e)
,l=c[`x-kind`]===`table`
,u=i(``)
,d=u.value.trim()
,f=(e,t)=>{let i=I(n,e,t)
;s(F(i)&&!R(r,{})?void 0:i)
}
,h=d!==``&&P(n,d)===void 0
,g=()=>{h&&(f(d,l?{}:``),u.value=``)
}
;return p(`div`,{class:`admin-rows`,children:[Object.entries(j(n)).map(([e,n])=>{let i={schema:c,path:[...t,e],value:n,base:P(r,e)}
;return l?p(Y,{title:e,onRemove:()=>f(e,void 0),children:p($,{...i,onChange:t=>f(e,t)})},e):p(`div`,{class:`row`,children:[p(`span`,{class:`map-key`,dir:`auto`,children:e}),p(Q,{...i,label:e,required:!0,input:{"aria-label":e},onChange:t=>f(e,t??``)}),p(J,{label:e,onRemove:()=>f(e,void 0)})]},e)}),p(`div`,{class:`row`,children:[p(`input`,{class:`field`,dir:`auto`,"aria-label":L(`form.newName`,{label:o}),value:u.value,onInput:({currentTarget:e})=>u.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&g()}),p(m,{icon:a,"aria-label":L(`form.addTo`,{label:o}),onClick:g,children:L(`form.add`)})]})]})}
function en(e){let{schema:t,path:n,value:r,base:i,label:o}=e
,s=z(r)
,c=e=>s.toSpliced(e-1,2,...s.slice(e-1,e+1).reverse())
;return p(`div`,{class:`admin-rows`,children:[s.map((r,a)=>p(Y,{title:L(`form.item`,{label:o,number:a+1}),onRemove:()=>K(e,s.toSpliced(a,1)),onMoveUp:a>0?()=>K(e,c(a)):void 0,children:p($,{schema:D(t),path:[...n,String(a+1)],value:r,base:z(i)[a],onChange:t=>K(e,s.with(a,t))})},a)),s.length<(t.maxItems??1/0)&&p(m,{icon:a,"aria-label":L(`form.addTo`,{label:o}),onClick:()=>K(e,[...s,{}]),children:L(`form.add`)})]})}
function Y({title:e,onRemove:t,onMoveUp:n,children:r}){return p(`div`,{class:`admin-item`,role:`group`,"aria-label":e,children:[p(`div`,{class:`row`,children:[p(`b`,{class:`grow cut`,dir:`auto`,children:e}),n&&p(m,{bare:!0,small:!0,icon:f,iconLabel:L(`form.moveUp`,{label:e}),onClick:n}),p(J,{label:e,onRemove:t})]}),r]})}
function tn({schema:e,path:t,value:n,label:r,input:a,onChange:o}){let s=ce(n)?n:I({},``,n)
,c=i([])
,l=[...new Set([...c.value,...Object.keys(s)])].filter(Boolean).sort()
,u=(e,t)=>{let n=I(s,e,t||void 0)
;o(Object.keys(n).some(Boolean)?n:n[``])
}
,d=(e,n)=>p(`textarea`,{...n,class:`field`,rows:t.at(-1)===`label`||t.at(-1)===`headline`?1:2,dir:`auto`,value:String(P(s,e)??``),onInput:({currentTarget:t})=>{c.value=l,u(e,t.value)
}})
;return p(`div`,{class:`admin-rows`,children:[d(``,{...a,placeholder:typeof e.default==`string`?e.default:``}),l.map(e=>p(`div`,{class:`row`,children:[p(`span`,{class:`map-key`,children:w(e)}),d(e,{lang:e,"aria-label":L(`form.translation`,{label:r,language:w(e)})})]},e)),p(`select`,{class:`field fit quiet`,"aria-label":L(`form.translateLabel`,{label:r}),value:``,onChange:({currentTarget:e})=>c.value=[...l,e.value],children:[p(`option`,{value:``,children:L(`form.translate`)}),C.filter(e=>!l.includes(e)).map(e=>p(`option`,{value:e,children:w(e)},e))]})]})}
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
,cn=e=>new Intl.DateTimeFormat(_.value,{weekday:`long`}).format(new Date(2024,0,1+e))
;function ln(e){let t=an(z(e.value).map(String))
,n=T(()=>t!==void 0,[])
;if(!t||!n)return p(ut,{...e});let r=t=>K(e,on(t))
;return p(`div`,{class:`admin-week`,children:[t.map((e,n)=>p(un,{name:cn(n),ranges:e,onChange:e=>r(t.with(n,e))},n)),p(`div`,{class:`row wrap`,children:[p(m,{small:!0,icon:g,onClick:()=>r(t.map((e,n)=>n<5?t[0]??[]:e)),children:L(`hours.copy`)}),p(m,{small:!0,onClick:()=>r(t.map(()=>[{from:`00:00`,to:`00:00`}])),children:L(`hours.always`)})]})]})}
function un({name:e,ranges:t,onChange:n}){let r=(r,i,a)=>p(`input`,{type:`time`,class:`field fit`,"aria-label":L(`hours.${a}`,{day:i===0?e:`${e} ${i+1}`}),value:r[a],onInput:({currentTarget:e})=>n(t.with(i,{...r,[a]:e.value}))})
,i={from:t.at(-1)?.to??``,to:``}
;return p(`div`,{class:`weekday`,children:[p(q,{checked:t.length>0,onToggle:()=>n(t.length>0?[]:[sn]),children:e}),p(`div`,{class:`admin-rows`,children:[t.length===0&&p(`span`,{class:`soft closed`,children:L(`hours.closed`)}),t.map((o,s)=>p(`div`,{class:`row wrap`,children:[r(o,s,`from`),`–`,r(o,s,`to`),s===0?p(m,{bare:!0,small:!0,icon:a,iconLabel:L(`hours.add`,{day:e}),onClick:()=>n([...t,i])}):p(J,{label:`${e} ${s+1}`,onRemove:()=>n(t.toSpliced(s,1))}),o.to&&o.to<=o.from&&p(`span`,{class:`soft small-text`,children:L(o.to===`00:00`?`hours.midnight`:`hours.nextDay`)})]},s))]})]})}
function dn(e){let t=z(e.value).map(String)
,n=i(``)
,r=()=>{n.value&&K(e,[...new Set([...t,n.value])].sort()),n.value=``
}
;return p(`div`,{class:`admin-rows`,children:[p(`ul`,{class:`admin-checks`,children:t.map(n=>p(`li`,{class:`chip`,children:[n,p(J,{label:n,onRemove:()=>K(e,t.toSpliced(t.indexOf(n),1))})]},n))}),p(`div`,{class:`row`,children:[p(`input`,{type:`date`,class:`field fit`,"aria-label":L(`hours.date`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&r()}),p(m,{icon:a,"aria-label":L(`form.addTo`,{label:e.label}),onClick:r,children:L(`form.add`)})]})]})}
var er=[`tls`,`starttls`,`none`]
,tr={imap:{tls:`993`,starttls:`143`,none:`143`},smtp:{tls:`465`,starttls:`587`,none:`25`}}
;function nr(e,t){if(!t)return{host:``,port:``,encryption:e===`imap`?`tls`:`starttls`};let[,n,r,i=``,a]=/^(\w+):\/\/([^:/@?]+|\[.+\])(?::(\d+))?\/?(?:\?tls=(none|required))?$/.exec(t)??[]
;if(r&&(n!==`smtp`||a))return{host:r,port:i,encryption:n===`${e}s`?`tls`:a===`none`?`none`:`starttls`}}
function rr(e,{host:t,port:n,encryption:r}){let i=t.trim()
;if(!i||/^(\w+:\/\/|file:)/.test(i))return i||void 0;let a={tls:``,starttls:e===`smtp`?`?tls=required`:``,none:`?tls=none`}[r]
,o=n&&!/:\d+$/.test(i)?`${i}:${n}`:i
;return`${e}${r===`tls`?`s`:``}://${o}${a}`}
function ir({path:e,value:t,label:n,input:r,onChange:a}){let o=e[0]===`imap`?`imap`:`smtp`
,s=i(null)
,c=String(t??``)
;if(E(t)){let e=c.replace(/^\(hidden[^)]*\)\s*(\w+:\/\/)?/,``)
;return p(`div`,{class:`row`,children:[p(`input`,{...r,class:`field stored`,readOnly:!0,value:e||L(`secret.stored`)}),p(m,{"aria-label":L(`secret.replaceLabel`,{label:n}),onClick:()=>a(void 0),children:L(`secret.replace`)})]})}let l=nr(o,c)??{host:c,port:``,encryption:`starttls`}
,u=s.value&&s.value.value===t?s.value.server:l
,d=e=>{let t={...u,...e}
;s.value={server:t,value:rr(o,t)},a(s.value.value)
}
,f=e=>d({port:e,encryption:[`tls`,`starttls`].find(t=>tr[o][t]===e)??u.encryption})
;return p(`div`,{class:`admin-rows`,children:[p(`input`,{...r,class:`field`,autocomplete:`off`,spellcheck:!1,placeholder:`${o}.example.com`,value:u.host,onInput:({currentTarget:e})=>d({host:e.value})}),u.host!==t&&p(`div`,{class:`row wrap`,children:[p(`span`,{"aria-hidden":`true`,children:L(`mail.port`)}),p(`input`,{class:`field short`,inputMode:`numeric`,"aria-label":`${n}: ${L(`mail.port`)}`,placeholder:tr[o][u.encryption],value:u.port,onInput:({currentTarget:e})=>f(e.value.replace(/\D/g,``))}),p(`select`,{class:`field fit`,"aria-label":`${n}: ${L(`mail.encryption`)}`,value:u.encryption,onChange:({currentTarget:e})=>d({encryption:er[e.selectedIndex]??`tls`}),children:er.map(e=>p(`option`,{value:e,children:L(`mail.${e}`)},e))})]})]})}
function ar({value:e,input:t,onChange:n}){let r=new Date(String(e))
,i=new Date(r.getTime()-r.getTimezoneOffset()*6e4)
;return p(`input`,{...t,type:`datetime-local`,class:`field fit`,max:`9999-12-31T00:00`,value:i.toJSON()?.slice(0,16)??``,onInput:({currentTarget:e})=>n(new Date(e.value).toJSON()?.replace(`.000`,``))})}
function or({value:e,input:n,onChange:r}){let i=t(null)
,a=`[${L(`mail.agent`)}]`
,o=()=>r(i.current?.value.replaceAll(a,`{{ agent }}`)||void 0)
,s=()=>{i.current?.setRangeText(a,i.current.selectionStart,i.current.selectionEnd,`end`),i.current?.focus(),o()
}
;return p(`div`,{class:`admin-rows`,children:[p(`textarea`,{...n,ref:i,class:`field`,dir:`auto`,rows:4,value:String(e??``).replace(/\{\{( agent |agent)\}\}/g,a),onInput:o}),p(m,{small:!0,onClick:s,children:L(`mail.agent`)})]})}
var sr=200
;function cr({label:e,onSearch:r}){let i=t(void 0)
;return n(()=>()=>clearTimeout(i.current),[]),p(`input`,{type:`search`,class:`field`,dir:`auto`,"aria-label":e,placeholder:e,onInput:({currentTarget:{value:e}})=>{clearTimeout(i.current),i.current=setTimeout(()=>r(e.trim()),sr)
}})}
var lr=20
,ur=[1,2,3,4,5]
;function Z(e,t,n){let r=st()
,a=i(``)
,o=h(()=>te(e,{q:a.peek(),limit:lr}),e,`${ie} ${a}`)
,s=T(()=>t,[])
,{entries:l=[],built_in:u=[],total:d=0}=o.data.value??{}
,f=r.entries.value.filter(t=>t.section===e)
,m=(t,n)=>({name:t,label:rt({section:e,name:t,values:n})})
,g=c(U)
,_=t=>g.section===e&&g.name===t
,y=[...u.map(e=>m(e)),...l.map(({name:e,values:t})=>m(e,t)),...f.map(({name:e,values:t})=>m(e,t))].filter(({name:e})=>!_(e)&&!f.some(t=>t.name===e&&!t.values))
,x=new Map(y.map(e=>[e.name,e]))
,S=[...new Set([...s,...x.keys(),...t])].map(e=>x.get(e)??m(e))
,C=e=>S.some(t=>t!==e&&t.label===e.label)
,w=S.map(e=>C(e)?{...e,label:`${e.label} (${e.name})`}:e)
,E=o.data.value!==null&&w.length===0&&!a.value
;return{options:w,search:p(b,{children:[(d>lr||a.value)&&p(b,{children:[p(cr,{label:L(`reference.search`,{label:n}),onSearch:e=>a.value=e}),p(`span`,{class:`soft small-text`,role:`status`,children:L(`reference.found`,{shown:l.length,count:d})})]}),E&&p(`p`,{class:`soft`,children:[L(`reference.none`),` `,p(ct,{to:{section:e},children:se(e)})]}),p(v,{text:o.problem.value?ae(o.problem.value.details):``})]}),isNone:E}}
function dr({schema:e,value:t,label:n,required:r,input:i,onChange:a,noneLabel:o}){let{options:s,search:c,isNone:l}=Z(e[`x-section`]??``,z(t).map(String),n)
;return p(`div`,{class:`admin-rows`,children:[p(`select`,{...i,class:`field`,value:String(t??``),onChange:({currentTarget:e})=>a(e.value||void 0),children:[p(`option`,{value:``,children:o??L(r?`form.choose`:`form.none`)}),s.map(({name:e,label:t})=>p(`option`,{value:e,children:t},e))]}),!(o&&l)&&c]})}
function ei(e){let{schema:t,value:n,label:r}=e
,i=z(n??H(t)).map(String)
,{options:a,search:o}=Z(D(t)[`x-section`]??``,i,r)
;return p(`div`,{class:`admin-rows`,children:[o,p(`div`,{class:`admin-checks`,children:a.map(({name:t,label:n})=>p(q,{checked:i.includes(t),onToggle:()=>K(e,G(i,t)),children:n},t))})]})}
function ti({value:e,base:t,label:n,onChange:r}){let{options:i,search:a}=Z(`skill`,Object.keys(j(e)),n)
,o=(n,i)=>{let a=I(e,n,i)
;r(F(a)&&!R(t,{})?void 0:a)
}
;return p(`div`,{class:`admin-rows`,children:[a,i.map(({name:t,label:n})=>{let r=P(e,t)
;return p(`div`,{class:`row skill`,children:[p(q,{checked:r!==void 0,onToggle:()=>o(t,r===void 0?1:void 0),children:n}),r!==void 0&&p(`select`,{class:`field fit`,"aria-label":L(`skill.levelOf`,{skill:n}),value:String(Number(r)),onChange:({currentTarget:e})=>o(t,Number(e.value)),children:ur.map(e=>p(`option`,{value:e,children:L(`skill.level`,{level:e})},e))})]},t)})]})}
var ni=[`created`,`message`,`queued`,`assigned`,`joined`,`left`,`closed`,`concluded`,`note`]
;function ri({schema:e,path:t,value:n,base:r,input:i,onChange:a}){let o=l()
,s=e[`x-kind`]===`integer`
,c=t[0]===`zone`?Intl.supportedValuesOf(`timeZone`):t[0]===`events`?ni:[]
,u={...i,class:`field ${s?`short`:``}`,dir:`auto`,value:String(n??``),placeholder:String(e.default??``),onInput:({currentTarget:{value:e}})=>a(s&&/^(0|-?[1-9]\d{0,14})$/.test(e)?Number(e):e||void 0)}
;return[`prompt`,`signature`,`text`].includes(t.at(-1)??``)||String(r).includes(`
`)?p(`textarea`,{rows:4,...u}):c.length===0?p(`input`,{autocomplete:`off`,...u}):p(b,{children:[p(`input`,{autocomplete:`off`,list:o,...u}),p(`datalist`,{id:o,children:c.map(e=>p(`option`,{value:e},e))})]})}
function ii({schema:e,value:t,base:n,input:r,onChange:i}){return e.default===void 0?p(`select`,{...r,class:`field`,value:t===void 0?``:String(M(t)),onChange:({currentTarget:e})=>i(e.value?M(e.value):void 0),children:[p(`option`,{value:``,children:L(`form.default`)}),p(`option`,{value:`true`,children:L(`value.yes`)}),p(`option`,{value:`false`,children:L(`value.no`)})]}):p(`input`,{...r,type:`checkbox`,class:`toggle`,checked:M(t??e.default),onChange:({currentTarget:{checked:t}})=>i(t===M(n??e.default)?n:t)})}
function ai({schema:e,value:t,base:n,required:r,input:i,onChange:a}){let o=t=>String(t??e.default??``).trim().toLowerCase()
;return p(`select`,{...i,class:`field`,value:o(t),onChange:({currentTarget:{value:e}})=>a(e===o(n)?n:e||void 0),children:[e.default===void 0&&p(`option`,{value:``,children:L(r?`form.choose`:`form.default`)}),N(e).map(e=>p(`option`,{value:e,children:V(e)},e))]})}
function oi({schema:e,path:t,value:n,label:r,input:a,onChange:o}){let s=et(e[`x-kind`])
,c=nt(e.default,s)
,l=i(null)
,u=nt(n,s)
,d=/keep$|period$/.test(t.at(-1)??``)
,{text:f,unit:m}=l.value&&l.value.value===n?l.value:{text:String(u?.count??n??``),unit:(u??c)?.unit??s[d?0:2]}
,h=s.filter((e,t)=>e===m||A.value||t<(d?2:4))
,g=(e,t)=>{l.value={text:e,unit:t,value:ue(e,t,s)},o(l.value.value)
}
;return p(`div`,{class:`row`,children:[p(`input`,{...a,class:`field short`,inputMode:`decimal`,autocomplete:`off`,value:f,placeholder:c?.unit===m?String(c.count):``,onInput:({currentTarget:e})=>g(e.value,m)}),p(`select`,{class:`field fit`,"aria-label":L(`form.unit`,{label:r}),value:m.symbol,onChange:({currentTarget:e})=>g(f,h[e.selectedIndex]??m),children:h.map(({symbol:e,name:t})=>p(`option`,{value:e,children:tt(t,5).find(({type:e})=>e===`unit`)?.value},e))})]})}
function si(e){let{schema:t,value:n,base:r,onChange:i}=e
,[a=``]=N(t.anyOf?.[1])
,o=e=>String(e).trim().toLowerCase()===a
;return p(`div`,{class:`row wrap`,children:[p(oi,{...e,schema:{...t.anyOf?.[0],default:t.default},value:o(n)?void 0:n}),p(`label`,{class:`admin-check`,children:[p(`input`,{type:`checkbox`,checked:o(n),onChange:({currentTarget:{checked:e}})=>i(e?a:o(r)?void 0:r)}),V(a)]})]})}
var ci=()=>`whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`
;function li({schema:e,path:n,value:a,base:c,label:l,required:u,input:d,onChange:f}){let h=t(null)
,g=i(!1)
,_=i(!1)
;if(s(()=>{g.value&&h.current?.querySelector(`.field`)?.focus()
},[g.value]),E(a)&&!g.value){let e=String(a).replace(/^\(hidden[^)]*\)\s*/,``)
;return p(`div`,{class:`row`,children:[p(`input`,{...d,class:`field stored`,readOnly:!0,value:e?`${e}/…`:L(`secret.stored`)}),p(m,{"aria-label":L(`secret.replaceLabel`,{label:l}),onClick:()=>g.value=!0,children:L(`secret.replace`)}),!u&&p(m,{bare:!0,"aria-label":L(`form.removeLabel`,{label:l}),onClick:()=>f(void 0),children:L(`form.remove`)})]})}let v=e.description??``
,y=/\bPEM\b|JSON key|\.p8/.test(v)
,b=y||ne(a)||[`url`,`upstream`].includes(n.at(-1)??``)
,x={...d,class:`field`,spellcheck:!1,value:E(a)?``:String(a??``),placeholder:E(a)?L(`secret.unchanged`):``,onInput:({currentTarget:e})=>f(e.value||(g.value?c:void 0))}
,S=()=>{_.value=!0,f(ci())
}
;return p(`div`,{class:`row`,ref:h,children:[y?p(`textarea`,{rows:3,...x}):b||_.value?p(`input`,{autocomplete:`off`,...x}):p(`input`,{type:`password`,autocomplete:`new-password`,...x}),!b&&p(m,{bare:!0,icon:_.value?o:r,iconLabel:L(_.value?`secret.hide`:`secret.show`),onClick:()=>_.value=!_.value}),v.includes(`whsec_`)&&p(m,{onClick:S,children:L(`secret.generate`)})]})}
function ui(e){let{schema:t,value:n,base:r,label:i,input:a,onChange:o}=e
,s=z(n)
,c=z(r)
,l=s.length>0?s:[``]
;return p(`div`,{class:`admin-rows`,children:[l.map((n,s)=>u(li,{...e,key:l.length-s,schema:{...D(t),description:t.description},value:n,base:c[s-(l.length-c.length)],required:e.required&&l.length===1,label:s===0?i:L(`secret.previous`,{label:i}),input:s===0?a:{"aria-label":L(`secret.previous`,{label:i})},onChange:e=>{let t=e===void 0?l.toSpliced(s,1):l.with(s,e)
;o(t.length>1||Array.isArray(r)?t:t[0])
}})),c.length===1&&s.length===1&&p(m,{small:!0,onClick:()=>o([``,...c]),children:L(`secret.rotate`)})]})}
function di({value:e,onChange:t}){let n=st()
,{busy:r,error:i,run:a}=x(ae)
,o=e===void 0?`key.none`:E(e)?`key.stored`:`key.new`
;return p(`div`,{class:`admin-rows`,children:[p(`p`,{role:`status`,children:L(o)}),p(m,{disabled:r.value,onClick:()=>void a(async()=>t(await n.generateKey())),children:L(`key.generate`)}),p(v,{text:i.value})]})}
function ea(e,t){return t.at(-1)===`key_sha256`?!1:k(e)||![`list`,`map`,`named`,`tables`].includes(e[`x-kind`]??``)}
function Q(e){let{section:t,controls:n}=c(U)
,{schema:r,path:i}=e
,a=n?.[i.join(`.`)]
;if(a)return p(a,{...e});let o=`${t}.${i.join(`.`)}`
;if(o===`hours.open`)return p(ln,{...e});if(o===`hours.closed`)return p(dn,{...e});if(o===`key.key_sha256`)return p(di,{...e});if([`mail.smtp`,`channel.smtp`,`channel.imap`].includes(o))return p(ir,{...e});if(o===`channel.since`)return p(ar,{...e});if(o===`channel.signature`)return p(or,{...e});if(k(r))return r[`x-kind`]===`list`?p(ui,{...e}):p(li,{...e});switch(r[`x-kind`]){case`boolean`:return p(ii,{...e});case`choice`:return p(ai,{...e});case`duration`:case`size`:return p(oi,{...e});case`either`:return p(si,{...e});case`localized`:return p(tn,{...e});case`reference`:return p(dr,{...e});case`list`:return p(ta,{...e});case`map`:return i.at(-1)===`skills`?p(ti,{...e}):p(dt,{...e});case`named`:return p(dt,{...e});case`tables`:return p(en,{...e});default:return p(ri,{...e})}}
function ta(e){let t=D(e.schema)[`x-kind`]
;return p(t===`reference`?ei:t===`choice`?lt:ut,{...e})}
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
function ca(e,t){let{section:n,field:r=``}=S.value
;return n===e&&`${r}.`.startsWith(`${t.join(`.`)}.`)&&S.value}
function $({schema:e,path:t,value:n,base:r,only:i,onChange:a}){let{section:o,isNew:s,errors:l}=c(U)
,u=re(e,n)
,d=({name:e})=>W(l,[...t,e],!0).length>0
,f=({name:t})=>t===`url`&&O(e,n)?.title===`knowledge`
,m=e=>i?i.includes(e.name):!(oe(o,[...t,e.name])||f(e))||d(e)
,h=(t,r)=>{let i=I(n,t,r)
;a((O(e,i)===O(e,n)?[]:u.filter(e=>e.ofVariant&&e.name!==t)).reduce((e,t)=>I(e,t.name,void 0),i))
}
,g=({name:i,schema:a,required:o},s,c)=>p(to,{schema:i===e[`x-tag`]?la(a,O(e,n)):a,path:[...t,i],value:P(n,i),base:P(r,i),required:o,isAlone:c.length===1,onChange:e=>h(i,e)},i)
,_=({name:e})=>!s&&!R(P(n,e),P(r,e))
,v=({name:e,keys:n})=>{let r=n.map(e=>ca(o,[...t,e.name])).find(Boolean)
,i=n.map(e=>de(o,[...t,e.name])).filter(t=>t!==B(e))
,a=r||n.find(d)?.name||n.some(_)||e===`appearance`
;return p(ot,{title:B(e),summary:i.join(` · `),reveal:a,children:p(`div`,{class:`admin-fields`,children:n.map(g)})},`#${e}`)}
,y=oa(e,u.filter(m))
;return p(`div`,{class:`admin-fields`,children:y.flatMap(e=>e.name===`basics`?e.keys.map(g):v(e))})}
var la=(e,t)=>({...e,"x-description":t?.[`x-description`]})
;function ua({id:e,schema:t,path:n,hasFields:r}){let{section:i,name:a,errors:o,warnings:s}=c(U)
;return p(`div`,{id:e,class:`admin-notes`,children:[W([...o,...s],n,!r).map(e=>p(`p`,{class:o.includes(e)?`error`:`warning`,children:[p(y,{size:`small`}),p(at,{text:e.message,section:i,name:a,path:n})]},e.message)),p(it,{section:i,path:n,schema:t}),(t[`x-level`]??0)>ee.value&&p(`p`,{children:L(`form.level`,{level:t[`x-level`]??0})})]})}
var da
;for(let e
 of[`keydown`,`pointerdown`,`input`])addEventListener(e,()=>da=S.peek(),!0);
function eo(e){let r=t(null)
;return n(()=>{let t=r.current
;e&&e!==da&&t&&!t.querySelector(`.linked`)&&(t.scrollIntoView({block:t.offsetHeight>innerHeight/2?`start`:`center`}),(t.querySelector(`input, select, textarea, button`)??t).focus({preventScroll:!0}))
},[e]),r}
function to({isAlone:e,...t}){let{section:n,isNew:r,errors:i,inherited:a}=c(U)
,o=P(a,t.path.join(`.`))
,s=o===void 0?t:{...t,schema:{...t.schema,default:o}}
,{schema:u,path:d,value:f,base:m,required:h,onChange:g}=s
,_=l()
,v=ca(n,d)
,y=eo(v)
,b=de(n,d)
,x=u[`x-kind`]
,S=!R(f,m)
,C=x===`table`||x===`tables`||x===`named`
,w=W(i,d,!0).length>0
,T=p(ua,{id:`${_}-notes`,schema:u,path:d,hasFields:C})
;if(x===`table`){let t=p($,{...s,onChange:e=>g(F(e)&&!R(m,{})?void 0:e)})
;return p(`div`,{ref:y,children:e?t:p(ot,{title:b,reveal:v||S||w,children:[T,t]})})}let E=ea(u,d)
,D=E?`label`:`span`
,ee={"aria-describedby":`${_}-notes`}
,O=E?{}:{role:`group`,"aria-labelledby":`${_}-label`,...ee}
,j=S&&!r&&!C
,M=[`admin-field`,C&&`wide`,j&&`changed`,v&&`linked`].filter(Boolean).join(` `)
;return p(`div`,{ref:y,class:M,tabIndex:v?-1:void 0,"data-key":d.join(`.`),...O,children:[p(`div`,{class:e&&b===B(u[`x-group`]??``)&&!A.value?`unseen`:`name`,children:[p(D,{id:`${_}-label`,...E&&{for:_},children:b}),A.value&&p(`code`,{class:`soft`,children:d.at(-1)}),h&&p(`span`,{class:`soft small-text`,children:L(`form.required`)})]}),p(`div`,{children:[p(`div`,{class:`control`,children:p(Q,{...s,label:b,input:{id:_,...ee,"aria-invalid":w||void 0}})}),j&&p(`p`,{class:`was`,children:k(u)&&m!==void 0?L(`form.wasSecret`):L(`form.was`,{value:le(u,m)})}),T]})]})}
export{ii as a,q as c,K as d,G as f,ea as i,Y as l,W as m,sa as n,dr as o,U as p,Q as r,cr as s,$ as t,J as u};