const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./articles-Articles.js`,`./shared.js`,`./shared.css`,`./talk.js`,`./talk.css`,`./Articles.css`]))=>i.map(i=>d[i])
;import{C as e,Cr as t,Dr as n,En as r,Et as i,Ir as a,J as o,Lt as s,Nn as c,Or as l,R as u,S as d,Tr as f,Tt as p,Ur as m,Wr as h,X as g,Xn as _,Yr as v,_t as y,br as b,cn as x,di as ee,en as te,er as S,k as C,li as ne,lt as re,mt as w,ni as T,nr as ie,qr as ae,si as oe,ti as E,ui as D,yr as O,zn as k,zt as se}from"./shared.js";var A=h({articles:`Articles`,title:`Responses`,find:`Search responses`,new:`New response`,none:`No responses found.`,choose:`Select a response or create one. Agents insert responses by typing / in the message box.`,back:`Back to list`,name:`Name`,"name.taken":`A response named {name} already exists. Choose another name.`,shortcut:`Shortcut`,"shortcut.hint":`one word`,category:`Category`,optional:`optional`,units:`Available to`,"units.all":`Select none to make it available to everyone.`,"units.needed":`Select at least one of your units.`,text:`Text`,"text.in":`Text in {language}`,"text.needed":`Enter the response text.`,"language.add":`Add a language`,"placeholder.nick":`Customer name`,"placeholder.agent":`Agent name`,"placeholder.contact.email":`Customer email`,"placeholder.contact.phone":`Customer phone`,"placeholder.insert":`Insert a placeholder`,"placeholder.unknown":`{text} is not a placeholder and would be sent as written.`,"placeholder.help":`If the name is unknown, {{name}|there} writes “there”, and {, {name}} also omits the comma. Empty translations are not saved.`,content:`Includes quick replies, cards or a form`,foreign:`This response is shared with other units. Only an admin can change it.`,save:`Save`,saved:`Saved. Agents can use it now.`,unsaved:`Unsaved changes`,discard:`Discard changes`,delete:`Delete`,"delete.sure":`Delete for everyone`,changed:`Another user changed this response: “{text}” Save again to overwrite it.`,deleted:`Another user deleted this response. Save again to restore it.`,version:`Version {version}`},{de:()=>m(()=>import(`./responses-de.js`),[],import.meta.url)})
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
;return r(D,{children:[Object.entries(e.text).map(([e,t])=>r(B,{code:e,template:t,onChange:t=>n(e,t)},e)),r(`div`,{class:`row wraps`,children:[r(`select`,{class:`field`,"aria-label":A(`language.add`),value:``,onChange:({currentTarget:e})=>e.value&&n(e.value,``),children:[r(`option`,{value:``,children:A(`language.add`)}),R.filter(t=>!(t in e.text)).map(e=>r(`option`,{value:e,children:a(e)},e))]}),r(`p`,{class:`soft small-text grow`,children:A(`placeholder.help`,{name:M(`nick`)})})]}),r(`div`,{class:`pair`,children:[r(i,{label:A(`shortcut`),hint:A(`shortcut.hint`),value:e.shortcut??``,onInput:({currentTarget:e})=>t({shortcut:e.value})}),r(i,{label:A(`category`),hint:A(`optional`),value:e.category??``,onInput:({currentTarget:e})=>t({category:e.value})})]}),r(V,{wording:e,onChange:t})]})}
function B({code:e,template:t,onChange:n}){let o=oe()
,[s]=I(t)
,c=e=>{let t=document.getElementById(o)
;t.setRangeText(`{${e}}`,t.selectionStart,t.selectionEnd,`end`),t.focus(),n(F(t.value))
}
;return r(`div`,{children:[r(i,{id:o,lines:4,label:e?A(`text.in`,{language:a(e)}):A(`text`),value:P(t),error:s&&A(`placeholder.unknown`,{text:s}),onInput:({currentTarget:e})=>n(F(e.value))}),r(`div`,{class:`row wraps placeholders`,role:`group`,"aria-label":A(`placeholder.insert`),children:j.map(M).map(e=>r(p,{bare:!0,small:!0,icon:x,onClick:()=>c(e),children:e},e))})]})}
function V({wording:{units:e=[]},onChange:t}){let n=new Map(c.value?.units.map(({unit:e,title:t})=>[e,t]))
,i=n=>t({units:e.includes(n)?e.filter(e=>e!==n):[...e,n]})
;return r(`fieldset`,{children:[r(`legend`,{children:[r(`b`,{children:A(`units`)}),` `,S.value&&r(`span`,{class:`soft`,children:A(`units.all`)})]}),r(`div`,{class:`row wraps`,children:[...new Set([...n.keys(),...e])].map(t=>r(`label`,{class:`row`,children:[r(`input`,{type:`checkbox`,checked:e.includes(t),onChange:()=>i(t)}),n.get(t)||t]},t))})]})}
function H(e,t){if(t.has(e))throw TypeError(`Cannot initialize the same private elements twice on an object`)}
function U(e,t){H(e,t),t.add(e)
}
function ue(e,t,n){H(e,t),t.set(e,n)
}
function W(e,t,n){if(typeof e==`function`?e===t:e.has(t))return arguments.length<3?t:n;throw TypeError(`Private element is not present on this object`)}
function de(e,t,n){return e.set(W(e,t),n),n}
function G(e,t){return e.get(W(e,t))}
var et=6
,K=e=>JSON.stringify(e&&[e.shortcut,e.category,e.units,Object.entries(e.text).sort()])
,q=new WeakMap
,J=new WeakSet
,tt=class{constructor(e){U(this,J),ue(this,q,void 0),this.entries=E(null),this.drafts=E(new Map),de(q,this,new O(`sessionStorage`,`holdfast.responses.${e}.`)),this.drafts.value=new Map(G(q,this).get(`drafts`))
}
entry(e){return this.entries.value?.responses.find(t=>t.name===e)}
keep(e,t){let n=new Map(this.drafts.value)
;t?n.set(e,t):n.delete(e),G(q,this).set(`drafts`,[...n]),this.drafts.value=n
}
async load(){let e=await _(`GET /v1/responses/entries`,{})
;e.version>=(this.entries.value?.version??0)&&(this.entries.value=e)
}
async change(e,n,r){for(let i=0
;;i+=1)try{await this.load();
let t=K(this.entry(e)?.wording??null)
;return t===K(r)||t===K(n)&&(await W(J,this,nt).call(this,e,r),!0)}catch(e){if(!(e instanceof b&&(e.retryable||e.code===`version_conflict`))||i+1>=et)throw e;await f(t(i))
}}
}
;async function nt(e,t){let{version:n,responses:r}=this.entries.value??{version:0,responses:[]}
,i={query:{name:e},header:{"If-Match":String(n)}}
,{version:a}=await(t?_(`PUT /v1/responses/entries`,{...i,body:t}):_(`DELETE /v1/responses/entries`,i))
,o=t?[{name:e,has_content:!1,file:null,editable:!0,...this.entry(e),wording:t}]:[]
;this.entries.value={version:a,responses:[...r.filter(t=>t.name!==e),...o]}
}
function Y(e){if(!(e instanceof b))throw e;return e.code===`malformed_field`?n(y(e.message)):w(e.details)}
var X=({shortcut:e,category:t,units:n,text:r})=>({shortcut:e?.trim().replace(/^\//,``)||null,category:t?.trim()||null,units:n,text:Object.fromEntries(Object.entries(r).filter(([,e])=>e.trim()))})
,rt=()=>({shortcut:null,category:null,units:c.value?.units.map(({unit:e})=>e)??[],text:{"":``}})
;async function it({library:e,name:t,open:n,saved:r},i,a){if(a&&Object.keys(a.text).length===0)return A(`text.needed`);if(a&&!a.units?.length&&!S.value)return A(`units.needed`);let o=t===``?i.name.trim():t
;if(await e.change(o,i.from,a))return e.keep(t,null),r.value=o,n.value===t&&(n.value=a&&o),``;if(t===``)return A(`name.taken`,{name:o});let s=e.entry(t)?.wording??null
;return e.keep(t,{...i,from:s}),s?A(`changed`,{text:Object.values(s.text).map(L).join(` · `)}):A(`deleted`)}
function at(e){let{library:t,name:n,open:a,saved:o}=e
,[c,l]=[t.entry(n),t.drafts.value.get(n)]
,u=l??{name:n,wording:c?.wording??rt(),from:c?.wording??null}
,[d,f,m]=[v(``),v(!1),v(!1)]
,h=e=>{d.value=``,o.value=null,t.keep(n,e)
}
,g=async t=>{f.value||=(f.value=!0,d.value=await it(e,u,t).catch(Y),!1)
}
,_=()=>{m.value&&g(null),m.value=!m.value
}
,y=c?.editable===!1
;return r(`form`,{"aria-busy":f,onSubmit:e=>{e.preventDefault(),g(X(u.wording))
},children:[r(`div`,{class:`row`,children:[r(`h2`,{class:`grow cut`,dir:`auto`,children:n||A(`new`)}),c?.has_content&&r(`span`,{class:`chip`,children:[r(te,{}),A(`content`)]}),c?.file&&r(`span`,{class:`chip`,children:[r(s,{}),c.file]}),r(p,{bare:!0,icon:se,iconLabel:A(`back`),onClick:()=>{a.value=null
}})]}),r(`fieldset`,{disabled:y||f.value,children:[n===``&&r(i,{label:A(`name`),required:!0,value:u.name,onInput:({currentTarget:e})=>h({...u,name:e.value})}),r(z,{wording:u.wording,onChange:e=>h({...u,wording:{...u.wording,...e}})})]}),d.value&&r(`p`,{class:`refusal`,role:`alert`,children:d}),y?r(`p`,{class:`soft`,children:A(`foreign`)}):r(`div`,{class:`row wraps`,children:[r(p,{primary:!0,type:`submit`,children:A(`save`)}),l&&r(p,{bare:!0,onClick:()=>h(null),children:A(`discard`)}),r(`span`,{class:`grow soft`,role:`status`,children:o.value===n&&A(`saved`)}),c&&r(p,{bare:!m.value,onClick:_,children:A(m.value?`delete.sure`:`delete`)})]})]})}
var ot=re(async()=>(await m(async()=>{let{Articles:e}=await import(`./articles-Articles.js`)
;return{Articles:e}},__vite__mapDeps([0,1,2,3,4,5]),import.meta.url)).Articles)
,Z=()=>e.value.tab===`articles`
;function st({who:e}){let t=T(()=>new tt(e.agent),[])
,n=v([...t.drafts.peek().keys()].at(-1)??null)
,i=v(null)
,a=v(``)
,o=async()=>{await k(),a.value=await t.load().then(()=>``,Y)
}
,s=T(()=>new u(e,{store:new O(`sessionStorage`,`holdfast.responses.`),onFrame:()=>{},onConnect:()=>void o()}),[])
;if(ne(()=>(s.start(),()=>s.stop()),[]),Z())return r(g,{page:`responses`,socket:s,children:r(ot,{tabs:r(Q,{})})});let c=t.entries.value
;return r(g,{page:`responses`,socket:s,status:c&&r(`span`,{children:A(`version`,{version:c.version})}),children:r(`main`,{class:`library ${n.value===null?``:`edits`}`,children:[r(`h1`,{class:`unseen`,children:A(`title`)}),c?r(ut,{library:t,open:n}):r(`p`,{class:`empty`,role:`alert`,children:a}),r(`div`,{class:`leaf`,children:c&&(n.value===null?r(`p`,{class:`empty`,children:A(`choose`)}):r(at,{library:t,name:n.value,open:n,saved:i},n.value))})]})})}
function Q(){let e=(e,t)=>r(`button`,{type:`button`,"aria-pressed":Z()===(e!==``),onClick:()=>d({tab:e},{step:!0}),children:t})
;return r(`div`,{class:`library-tabs`,children:[e(``,A(`title`)),e(`articles`,A(`articles`))]})}
var ct=({name:e,wording:t})=>C([e,`/${t.shortcut??``}`,t.category,...Object.values(t.text)].join(` `))
,lt=(e,t)=>(e.wording.category??``).localeCompare(t.wording.category??``)||e.name.localeCompare(t.name)
;function ut({library:e,open:t}){let n=v(``)
,i=C(n.value)
,a=(e.entries.value?.responses??[]).filter(e=>ct(e).includes(i)).sort(lt)
;return r(`div`,{class:`entries`,children:[r(Q,{}),r(`div`,{class:`row`,children:[r(`input`,{type:`search`,class:`field`,"aria-label":A(`find`),placeholder:A(`find`),onInput:({currentTarget:e})=>{n.value=e.value
}}),r(p,{icon:x,onClick:()=>{t.value=``
},children:A(`new`)})]}),a.length===0&&r(`p`,{class:`empty`,children:A(`none`)}),r(`ul`,{children:a.map(({name:n,wording:i})=>r(`li`,{children:r(`button`,{type:`button`,"aria-current":t.value===n||void 0,onClick:()=>{t.value=n
},children:[r(`span`,{class:`row`,children:[r(`b`,{class:`cut`,dir:`auto`,children:n}),i.shortcut&&r(`kbd`,{children:[`/`,i.shortcut]}),r(`span`,{class:`grow`}),r(`span`,{class:`soft small-text cut`,children:e.drafts.value.has(n)?A(`unsaved`):i.category})]}),r(`span`,{class:`soft cut`,dir:`auto`,children:L(i.text[``]??i.text.en??Object.values(i.text)[0]??``)})]})},n))})]})}
var $=document.getElementById(`page`)
;await ae(navigator.languages,l),$&&ee(r(function(){let e=ie.value
;return e?r(st,{who:e},e.agent):r(o,{})},{}),$);
