import{tn as e,vt as r,yn as n}from"./shared.js";import{t}from"./i18n.js";var i=[`first_name`,`nick`,`agent`,`contact.email`,`contact.phone`]
,a=e=>t(`placeholder.${e}`)
,o=/^([\w.]+)(?: or (?:'([^'\\{}\n]*)'|"([^"\\{}\n]*)"))?$/
,s=/^'([ ,:]+)' ~ ([\w.]+) if \2$/
,c=/\{\{.*?\}\}|\{([ ,:]*)([^{}|\n]+)(?:\|([^\\{}\n]*))?\}/g
;function l(e){return e.replace(/\{\{([^{}]*)\}\}/g,(e,r)=>{let[,n,t,c]=o.exec(r.trim())??[]
,[,l=``,u]=s.exec(r.trim())??[]
,d=i.find(e=>e===(n??u))
,f=t??c
;return d?`{${l}${a(d)}${f===void 0?``:`|${f}`}}`:e})}
function u(e){return e.replace(c,(e,r,n,t)=>{let o=i.find(e=>a(e)===n)
;if(!o)return e;if(t===void 0)return r?`{{ '${r}' ~ ${o} if ${o} }}`:`{{ ${o} }}`;let s=[`'`,`"`].find(e=>!t.includes(e))
;return s?`${r}{{ ${o} or ${s}${t}${s} }}`:e})}
var d=e=>[...e.matchAll(c)].map(([e])=>e).filter(e=>!/^\{[{%#]/.test(e))
,f=e=>l(e).replace(c,(e,r,n)=>i.some(e=>a(e)===n)?`${r}[${n}]`:e)
;function p({id:o,without:s}){let c=e=>{let r=document.getElementById(o)
;r.setRangeText(`{${e}}`,r.selectionStart,r.selectionEnd,`end`),r.focus(),r.dispatchEvent(new Event(`input`,{bubbles:!0}))
}
,l=i.filter(e=>e!==s).map(a)
;return n(`div`,{class:`row wraps placeholders`,role:`group`,"aria-label":t(`placeholder.insert`),children:l.map(t=>n(r,{bare:!0,small:!0,icon:e,onClick:()=>c(t),children:t},t))})}
export{u as a,l as i,a as n,d as o,f as r,p as t};