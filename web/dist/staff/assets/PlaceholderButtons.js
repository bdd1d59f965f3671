import{En as e,Tt as t,cn as n}from"./shared.js";import{t as r}from"./i18n.js";var i=[`first_name`,`nick`,`agent`,`contact.email`,`contact.phone`]
,a=e=>r(`placeholder.${e}`)
,o=/^([\w.]+)(?: or (?:'([^'\\{}\n]*)'|"([^"\\{}\n]*)"))?$/
,s=/^'([ ,:]+)' ~ ([\w.]+) if \2$/
,c=/\{\{.*?\}\}|\{([ ,:]*)([^{}|\n]+)(?:\|([^\\{}\n]*))?\}/g
;function l(e){return e.replace(/\{\{([^{}]*)\}\}/g,(e,t)=>{let[,n,r,c]=o.exec(t.trim())??[]
,[,l=``,u]=s.exec(t.trim())??[]
,d=i.find(e=>e===(n??u))
,f=r??c
;return d?`{${l}${a(d)}${f===void 0?``:`|${f}`}}`:e})}
function u(e){return e.replace(c,(e,t,n,r)=>{let o=i.find(e=>a(e)===n)
;if(!o)return e;if(r===void 0)return t?`{{ '${t}' ~ ${o} if ${o} }}`:`{{ ${o} }}`;let s=[`'`,`"`].find(e=>!r.includes(e))
;return s?`${t}{{ ${o} or ${s}${r}${s} }}`:e})}
var d=e=>[...e.matchAll(c)].map(([e])=>e).filter(e=>!/^\{[{%#]/.test(e))
,f=e=>l(e).replace(c,(e,t,n)=>i.some(e=>a(e)===n)?`${t}[${n}]`:e)
;function p({id:o,without:s}){let c=e=>{let t=document.getElementById(o)
;t.setRangeText(`{${e}}`,t.selectionStart,t.selectionEnd,`end`),t.focus(),t.dispatchEvent(new Event(`input`,{bubbles:!0}))
}
,l=i.filter(e=>e!==s).map(a)
;return e(`div`,{class:`row wraps placeholders`,role:`group`,"aria-label":r(`placeholder.insert`),children:l.map(r=>e(t,{bare:!0,small:!0,icon:n,onClick:()=>c(r),children:r},r))})}
export{u as a,l as i,a as n,d as o,f as r,p as t};