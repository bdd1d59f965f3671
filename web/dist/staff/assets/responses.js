const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./articles-Articles.js`,`./shared.js`,`./shared.css`,`./talk.js`,`./talk.css`,`./Articles.css`]))=>i.map(i=>d[i])
;import{A as e,Ct as t,F as n,Fn as r,Gt as i,Ir as a,Kn as o,Lr as s,N as c,Nn as l,Or as u,Pr as d,Q as f,Qn as p,Rr as m,Rt as ee,S as h,Sr as g,Xn as te,_r as ne,b as re,br as ie,er as ae,gr as _,hn as v,kn as y,kr as b,ln as x,lr as S,lt as C,q as w,qn as T,tr as oe,tt as E,ut as D,vn as O,xt as se,y as k}from"./shared.js";var A=ne({articles:`Articles`,title:`Responses`,find:`Search responses`,new:`New response`,none:`No responses found.`,choose:`Select a response or create one. Agents insert responses by typing / in the message box.`,back:`Back to list`,name:`Name`,"name.taken":`A response named {name} already exists. Choose another name.`,shortcut:`Shortcut`,"shortcut.hint":`one word`,category:`Category`,optional:`optional`,units:`Available to`,"units.all":`Select none to make it available to everyone.`,"units.needed":`Select at least one of your units.`,text:`Text`,"text.in":`Text in {language}`,"text.needed":`Enter the response text.`,"language.add":`Add a language`,"placeholder.nick":`Customer name`,"placeholder.agent":`Agent name`,"placeholder.contact.email":`Customer email`,"placeholder.contact.phone":`Customer phone`,"placeholder.insert":`Insert a placeholder`,"placeholder.unknown":`{text} is not a placeholder and would be sent as written.`,"placeholder.help":`If the name is unknown, {{name}|there} writes “there”, and {, {name}} also omits the comma. Empty translations are not saved.`,content:`Includes quick replies, cards or a form`,foreign:`This response is shared with other units. Only an admin can change it.`,save:`Save`,saved:`Saved. Agents can use it now.`,unsaved:`Unsaved changes`,discard:`Discard changes`,delete:`Delete`,"delete.sure":`Delete for everyone`,changed:`Another user changed this response: “{text}” Save again to overwrite it.`,deleted:`Another user deleted this response. Save again to restore it.`,version:`Version {version}`},{de:()=>_(()=>import(`./responses-de.js`),[],import.meta.url)})
,j=[`nick`,`agent`,`contact.email`,`contact.phone`]
,M=e=>A(`placeholder.${e}`)
,ce=/^([\w.]+)(?: or (?:'([^'\\{}\n]*)'|"([^"\\{}\n]*)"))?$/
,le=/^'([ ,:]+)' ~ ([\w.]+) if \2$/
,N=/\{\{.*?\}\}|\{([ ,:]*)([^{}|\n]+)(?:\|([^\\{}\n]*))?\}/g
;function P(e){return e.replace(/\{\{([^{}]*)\}\}/g,(e,t)=>{let[,n,r,i]=ce.exec(t.trim())??[]
,[,a=``,o]=le.exec(t.trim())??[]
,s=j.find(e=>e===(n??o))
,c=r??i
;return s?`{${a}${M(s)}${c===void 0?``:`|${c}`}}`:e})}
function F(e){return e.replace(N,(e,t,n,r)=>{let i=j.find(e=>M(e)===n)
;if(!i)return e;if(r===void 0)return t?`{{ '${t}' ~ ${i} if ${i} }}`:`{{ ${i} }}`;let a=[`'`,`"`].find(e=>!r.includes(e))
;return a?`${t}{{ ${i} or ${a}${r}${a} }}`:e})}
var I=e=>[...e.matchAll(N)].map(([e])=>e).filter(e=>!/^\{[{%#]/.test(e))
,L=e=>P(e).replace(N,(e,t,n)=>j.some(e=>M(e)===n)?`${t}[${n}]`:e)
,R=[`ar`,`de`,`en`,`es`,`fr`,`it`,`ja`,`nl`,`pl`,`pt`,`tr`,`zh`]
;function z({wording:e,onChange:t}){let n=(n,r)=>t({text:{...e.text,[n]:r}})
;return x(s,{children:[Object.entries(e.text).map(([e,t])=>x(B,{code:e,template:t,onChange:t=>n(e,t)},e)),x(`div`,{class:`row wraps`,children:[x(`select`,{class:`field`,"aria-label":A(`language.add`),value:``,onChange:({currentTarget:e})=>e.value&&n(e.value,``),children:[x(`option`,{value:``,children:A(`language.add`)}),R.filter(t=>!(t in e.text)).map(e=>x(`option`,{value:e,children:S(e)},e))]}),x(`p`,{class:`soft small-text grow`,children:A(`placeholder.help`,{name:M(`nick`)})})]}),x(`div`,{class:`pair`,children:[x(D,{label:A(`shortcut`),hint:A(`shortcut.hint`),value:e.shortcut??``,onInput:({currentTarget:e})=>t({shortcut:e.value})}),x(D,{label:A(`category`),hint:A(`optional`),value:e.category??``,onInput:({currentTarget:e})=>t({category:e.value})})]}),x(V,{wording:e,onChange:t})]})}
function B({code:e,template:t,onChange:n}){let r=d()
,[a]=I(t)
,o=e=>{let t=document.getElementById(r)
;t.setRangeText(`{${e}}`,t.selectionStart,t.selectionEnd,`end`),t.focus(),n(F(t.value))
}
;return x(`div`,{children:[x(D,{id:r,lines:4,label:e?A(`text.in`,{language:S(e)}):A(`text`),value:P(t),error:a&&A(`placeholder.unknown`,{text:a}),onInput:({currentTarget:e})=>n(F(e.value))}),x(`div`,{class:`row wraps placeholders`,role:`group`,"aria-label":A(`placeholder.insert`),children:j.map(M).map(e=>x(C,{bare:!0,small:!0,icon:i,onClick:()=>o(e),children:e},e))})]})}
function V({wording:{units:e=[]},onChange:t}){let n=new Map(v.value?.units.map(({unit:e,title:t})=>[e,t]))
,r=n=>t({units:e.includes(n)?e.filter(e=>e!==n):[...e,n]})
;return x(`fieldset`,{children:[x(`legend`,{children:[x(`b`,{children:A(`units`)}),` `,l.value&&x(`span`,{class:`soft`,children:A(`units.all`)})]}),x(`div`,{class:`row wraps`,children:[...new Set([...n.keys(),...e])].map(t=>x(`label`,{class:`row`,children:[x(`input`,{type:`checkbox`,checked:e.includes(t),onChange:()=>r(t)}),n.get(t)||t]},t))})]})}
function H(e,t){if(t.has(e))throw TypeError(`Cannot initialize the same private elements twice on an object`)}
function U(e,t){H(e,t),t.add(e)
}
function W(e,t,n){H(e,t),t.set(e,n)
}
function G(e,t,n){if(typeof e==`function`?e===t:e.has(t))return arguments.length<3?t:n;throw TypeError(`Private element is not present on this object`)}
function ue(e,t,n){return e.set(G(e,t),n),n}
function K(e,t){return e.get(G(e,t))}
var de=6
,q=e=>JSON.stringify(e&&[e.shortcut,e.category,e.units,Object.entries(e.text).sort()])
,J=new WeakMap
,Y=new WeakSet
,et=class{constructor(e){U(this,Y),W(this,J,void 0),this.entries=u(null),this.drafts=u(new Map),ue(J,this,new o(`sessionStorage`,`holdfast.responses.${e}.`)),this.drafts.value=new Map(K(J,this).get(`drafts`))
}
entry(e){return this.entries.value?.responses.find(t=>t.name===e)}
keep(e,t){let n=new Map(this.drafts.value)
;t?n.set(e,t):n.delete(e),K(J,this).set(`drafts`,[...n]),this.drafts.value=n
}
async load(){let e=await y(`GET /v1/responses/entries`,{})
;e.version>=(this.entries.value?.version??0)&&(this.entries.value=e)
}
async change(e,t,n){for(let r=0
;;r+=1)try{await this.load();
let r=q(this.entry(e)?.wording??null)
;return r===q(n)||r===q(t)&&(await G(Y,this,tt).call(this,e,n),!0)}catch(e){if(!(e instanceof T&&(e.retryable||e.code===`version_conflict`))||r+1>=de)throw e;await p(te(r))
}}
}
;async function tt(e,t){let{version:n,responses:r}=this.entries.value??{version:0,responses:[]}
,i={query:{name:e},header:{"If-Match":String(n)}}
,{version:a}=await(t?y(`PUT /v1/responses/entries`,{...i,body:t}):y(`DELETE /v1/responses/entries`,i))
,o=t?[{name:e,has_content:!1,file:null,editable:!0,...this.entry(e),wording:t}]:[]
;this.entries.value={version:a,responses:[...r.filter(t=>t.name!==e),...o]}
}
function X(e){if(!(e instanceof T))throw e;return e.code===`malformed_field`?ae(E(e.message)):f(e.details)}
var nt=({shortcut:e,category:t,units:n,text:r})=>({shortcut:e?.trim().replace(/^\//,``)||null,category:t?.trim()||null,units:n,text:Object.fromEntries(Object.entries(r).filter(([,e])=>e.trim()))})
,rt=()=>({shortcut:null,category:null,units:v.value?.units.map(({unit:e})=>e)??[],text:{"":``}})
;async function it({library:e,name:t,open:n,saved:r},i,a){if(a&&Object.keys(a.text).length===0)return A(`text.needed`);if(a&&!a.units?.length&&!l.value)return A(`units.needed`);let o=t===``?i.name.trim():t
;if(await e.change(o,i.from,a))return e.keep(t,null),r.value=o,n.value===t&&(n.value=a&&o),``;if(t===``)return A(`name.taken`,{name:o});let s=e.entry(t)?.wording??null
;return e.keep(t,{...i,from:s}),s?A(`changed`,{text:Object.values(s.text).map(L).join(` · `)}):A(`deleted`)}
function at(e){let{library:n,name:r,open:i,saved:a}=e
,[o,s]=[n.entry(r),n.drafts.value.get(r)]
,c=s??{name:r,wording:o?.wording??rt(),from:o?.wording??null}
,[l,u,d]=[g(``),g(!1),g(!1)]
,f=e=>{l.value=``,a.value=null,n.keep(r,e)
}
,p=async t=>{u.value||=(u.value=!0,l.value=await it(e,c,t).catch(X),!1)
}
,m=()=>{d.value&&p(null),d.value=!d.value
}
,h=o?.editable===!1
;return x(`form`,{"aria-busy":u,onSubmit:e=>{e.preventDefault(),p(nt(c.wording))
},children:[x(`div`,{class:`row`,children:[x(`h2`,{class:`grow cut`,dir:`auto`,children:r||A(`new`)}),o?.has_content&&x(`span`,{class:`chip`,children:[x(ee,{}),A(`content`)]}),o?.file&&x(`span`,{class:`chip`,children:[x(se,{}),o.file]}),x(C,{bare:!0,icon:t,iconLabel:A(`back`),onClick:()=>{i.value=null
}})]}),x(`fieldset`,{disabled:h||u.value,children:[r===``&&x(D,{label:A(`name`),required:!0,value:c.name,onInput:({currentTarget:e})=>f({...c,name:e.value})}),x(z,{wording:c.wording,onChange:e=>f({...c,wording:{...c.wording,...e}})})]}),l.value&&x(`p`,{class:`refusal`,role:`alert`,children:l}),h?x(`p`,{class:`soft`,children:A(`foreign`)}):x(`div`,{class:`row wraps`,children:[x(C,{primary:!0,type:`submit`,children:A(`save`)}),s&&x(C,{bare:!0,onClick:()=>f(null),children:A(`discard`)}),x(`span`,{class:`grow soft`,role:`status`,children:a.value===r&&A(`saved`)}),o&&x(C,{bare:!d.value,onClick:m,children:A(d.value?`delete.sure`:`delete`)})]})]})}
var ot=w(async()=>(await _(async()=>{let{Articles:e}=await import(`./articles-Articles.js`)
;return{Articles:e}},__vite__mapDeps([0,1,2,3,4,5]),import.meta.url)).Articles)
,Z=()=>re.value.tab===`articles`
;function st({who:t}){let r=b(()=>new et(t.agent),[])
,i=g([...r.drafts.peek().keys()].at(-1)??null)
,s=g(null)
,c=g(``)
,l=async()=>{await O(),c.value=await r.load().then(()=>``,X)
}
,u=b(()=>new e(t,{store:new o(`sessionStorage`,`holdfast.responses.`),onFrame:()=>{},onConnect:()=>void l()}),[])
;if(a(()=>(u.start(),()=>u.stop()),[]),Z())return x(n,{page:`responses`,socket:u,children:x(ot,{tabs:x(Q,{})})});let d=r.entries.value
;return x(n,{page:`responses`,socket:u,status:d&&x(`span`,{children:A(`version`,{version:d.version})}),children:x(`main`,{class:`library ${i.value===null?``:`edits`}`,children:[x(`h1`,{class:`unseen`,children:A(`title`)}),d?x(ut,{library:r,open:i}):x(`p`,{class:`empty`,role:`alert`,children:c}),x(`div`,{class:`leaf`,children:d&&(i.value===null?x(`p`,{class:`empty`,children:A(`choose`)}):x(at,{library:r,name:i.value,open:i,saved:s},i.value))})]})})}
function Q(){let e=(e,t)=>x(`button`,{type:`button`,"aria-pressed":Z()===(e!==``),onClick:()=>k({tab:e},{step:!0}),children:t})
;return x(`div`,{class:`library-tabs`,children:[e(``,A(`title`)),e(`articles`,A(`articles`))]})}
var ct=({name:e,wording:t})=>h([e,`/${t.shortcut??``}`,t.category,...Object.values(t.text)].join(` `))
,lt=(e,t)=>(e.wording.category??``).localeCompare(t.wording.category??``)||e.name.localeCompare(t.name)
;function ut({library:e,open:t}){let n=g(``)
,r=h(n.value)
,a=(e.entries.value?.responses??[]).filter(e=>ct(e).includes(r)).sort(lt)
;return x(`div`,{class:`entries`,children:[x(Q,{}),x(`div`,{class:`row`,children:[x(`input`,{type:`search`,class:`field`,"aria-label":A(`find`),placeholder:A(`find`),onInput:({currentTarget:e})=>{n.value=e.value
}}),x(C,{icon:i,onClick:()=>{t.value=``
},children:A(`new`)})]}),a.length===0&&x(`p`,{class:`empty`,children:A(`none`)}),x(`ul`,{children:a.map(({name:n,wording:r})=>x(`li`,{children:x(`button`,{type:`button`,"aria-current":t.value===n||void 0,onClick:()=>{t.value=n
},children:[x(`span`,{class:`row`,children:[x(`b`,{class:`cut`,dir:`auto`,children:n}),r.shortcut&&x(`kbd`,{children:[`/`,r.shortcut]}),x(`span`,{class:`grow`}),x(`span`,{class:`soft small-text cut`,children:e.drafts.value.has(n)?A(`unsaved`):r.category})]}),x(`span`,{class:`soft cut`,dir:`auto`,children:L(r.text[``]??r.text.en??Object.values(r.text)[0]??``)})]})},n))})]})}
var $=document.getElementById(`page`)
;await ie(navigator.languages,oe),$&&m(x(function(){let e=r.value
;return e?x(st,{who:e},e.agent):x(c,{})},{}),$);
