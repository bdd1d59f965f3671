const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./articles-Articles.js`,`./shared.js`,`./shared.css`,`./talk.js`,`./talk.css`,`./Articles.css`]))=>i.map(i=>d[i])
;import{$r as e,Ct as t,Fr as n,Ft as r,Ir as i,Jn as a,Jr as o,L as s,Ln as c,Lt as l,O as u,Or as d,Qn as f,Qt as ee,S as p,Vr as m,Y as h,_r as g,br as _,dr as v,er as te,fr as y,ft as ne,hr as re,ht as b,jn as x,ni as S,on as C,q as w,qr as T,ri as ie,st as E,ti as D,wn as O,wt as k,x as ae,yr as oe,zr as se}from"./shared.js";var A=i({articles:`Articles`,title:`Responses`,find:`Search responses`,new:`New response`,none:`No responses found.`,choose:`Select a response or create one. Agents insert responses by typing / in the message box.`,back:`Back to list`,name:`Name`,"name.taken":`A response named {name} already exists. Choose another name.`,shortcut:`Shortcut`,"shortcut.hint":`one word`,category:`Category`,optional:`optional`,units:`Available to`,"units.all":`Select none to make it available to everyone.`,"units.needed":`Select at least one of your units.`,text:`Text`,"text.in":`Text in {language}`,"text.needed":`Enter the response text.`,"language.add":`Add a language`,"placeholder.nick":`Customer name`,"placeholder.agent":`Agent name`,"placeholder.contact.email":`Customer email`,"placeholder.contact.phone":`Customer phone`,"placeholder.insert":`Insert a placeholder`,"placeholder.unknown":`{text} is not a placeholder and would be sent as written.`,"placeholder.help":`If the name is unknown, {{name}|there} writes “there”, and {, {name}} also omits the comma. Empty translations are not saved.`,content:`Includes quick replies, cards or a form`,foreign:`This response is shared with other units. Only an admin can change it.`,save:`Save`,saved:`Saved. Agents can use it now.`,unsaved:`Unsaved changes`,discard:`Discard changes`,delete:`Delete`,"delete.sure":`Delete for everyone`,changed:`Another user changed this response: “{text}” Save again to overwrite it.`,deleted:`Another user deleted this response. Save again to restore it.`,version:`Version {version}`},{de:()=>n(()=>import(`./responses-de.js`),[],import.meta.url)})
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
;return O(S,{children:[Object.entries(e.text).map(([e,t])=>O(B,{code:e,template:t,onChange:t=>n(e,t)},e)),O(`div`,{class:`row wraps`,children:[O(`select`,{class:`field`,"aria-label":A(`language.add`),value:``,onChange:({currentTarget:e})=>e.value&&n(e.value,``),children:[O(`option`,{value:``,children:A(`language.add`)}),R.filter(t=>!(t in e.text)).map(e=>O(`option`,{value:e,children:d(e)},e))]}),O(`p`,{class:`soft small-text grow`,children:A(`placeholder.help`,{name:M(`nick`)})})]}),O(`div`,{class:`pair`,children:[O(k,{label:A(`shortcut`),hint:A(`shortcut.hint`),value:e.shortcut??``,onInput:({currentTarget:e})=>t({shortcut:e.value})}),O(k,{label:A(`category`),hint:A(`optional`),value:e.category??``,onInput:({currentTarget:e})=>t({category:e.value})})]}),O(V,{wording:e,onChange:t})]})}
function B({code:n,template:r,onChange:i}){let a=e()
,[o]=I(r)
,s=e=>{let t=document.getElementById(a)
;t.setRangeText(`{${e}}`,t.selectionStart,t.selectionEnd,`end`),t.focus(),i(F(t.value))
}
;return O(`div`,{children:[O(k,{id:a,lines:4,label:n?A(`text.in`,{language:d(n)}):A(`text`),value:P(r),error:o&&A(`placeholder.unknown`,{text:o}),onInput:({currentTarget:e})=>i(F(e.value))}),O(`div`,{class:`row wraps placeholders`,role:`group`,"aria-label":A(`placeholder.insert`),children:j.map(M).map(e=>O(t,{bare:!0,small:!0,icon:C,onClick:()=>s(e),children:e},e))})]})}
function V({wording:{units:e=[]},onChange:t}){let n=new Map(x.value?.units.map(({unit:e,title:t})=>[e,t]))
,r=n=>t({units:e.includes(n)?e.filter(e=>e!==n):[...e,n]})
;return O(`fieldset`,{children:[O(`legend`,{children:[O(`b`,{children:A(`units`)}),` `,f.value&&O(`span`,{class:`soft`,children:A(`units.all`)})]}),O(`div`,{class:`row wraps`,children:[...new Set([...n.keys(),...e])].map(t=>O(`label`,{class:`row`,children:[O(`input`,{type:`checkbox`,checked:e.includes(t),onChange:()=>r(t)}),n.get(t)||t]},t))})]})}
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
,et=class{constructor(e){U(this,Y),W(this,J,void 0),this.entries=T(null),this.drafts=T(new Map),ue(J,this,new v(`sessionStorage`,`holdfast.responses.${e}.`)),this.drafts.value=new Map(K(J,this).get(`drafts`))
}
entry(e){return this.entries.value?.responses.find(t=>t.name===e)}
keep(e,t){let n=new Map(this.drafts.value)
;t?n.set(e,t):n.delete(e),K(J,this).set(`drafts`,[...n]),this.drafts.value=n
}
async load(){let e=await a(`GET /v1/responses/entries`,{})
;e.version>=(this.entries.value?.version??0)&&(this.entries.value=e)
}
async change(e,t,n){for(let r=0
;;r+=1)try{await this.load();
let r=q(this.entry(e)?.wording??null)
;return r===q(n)||r===q(t)&&(await G(Y,this,tt).call(this,e,n),!0)}catch(e){if(!(e instanceof y&&(e.retryable||e.code===`version_conflict`))||r+1>=de)throw e;await g(re(r))
}}
}
;async function tt(e,t){let{version:n,responses:r}=this.entries.value??{version:0,responses:[]}
,i={query:{name:e},header:{"If-Match":String(n)}}
,{version:o}=await(t?a(`PUT /v1/responses/entries`,{...i,body:t}):a(`DELETE /v1/responses/entries`,i))
,s=t?[{name:e,has_content:!1,file:null,editable:!0,...this.entry(e),wording:t}]:[]
;this.entries.value={version:o,responses:[...r.filter(t=>t.name!==e),...s]}
}
function X(e){if(!(e instanceof y))throw e;return e.code===`malformed_field`?oe(b(e.message)):ne(e.details)}
var nt=({shortcut:e,category:t,units:n,text:r})=>({shortcut:e?.trim().replace(/^\//,``)||null,category:t?.trim()||null,units:n,text:Object.fromEntries(Object.entries(r).filter(([,e])=>e.trim()))})
,rt=()=>({shortcut:null,category:null,units:x.value?.units.map(({unit:e})=>e)??[],text:{"":``}})
;async function it({library:e,name:t,open:n,saved:r},i,a){if(a&&Object.keys(a.text).length===0)return A(`text.needed`);if(a&&!a.units?.length&&!f.value)return A(`units.needed`);let o=t===``?i.name.trim():t
;if(await e.change(o,i.from,a))return e.keep(t,null),r.value=o,n.value===t&&(n.value=a&&o),``;if(t===``)return A(`name.taken`,{name:o});let s=e.entry(t)?.wording??null
;return e.keep(t,{...i,from:s}),s?A(`changed`,{text:Object.values(s.text).map(L).join(` · `)}):A(`deleted`)}
function at(e){let{library:n,name:i,open:a,saved:o}=e
,[s,c]=[n.entry(i),n.drafts.value.get(i)]
,u=c??{name:i,wording:s?.wording??rt(),from:s?.wording??null}
,[d,f,p]=[m(``),m(!1),m(!1)]
,h=e=>{d.value=``,o.value=null,n.keep(i,e)
}
,g=async t=>{f.value||=(f.value=!0,d.value=await it(e,u,t).catch(X),!1)
}
,_=()=>{p.value&&g(null),p.value=!p.value
}
,v=s?.editable===!1
;return O(`form`,{"aria-busy":f,onSubmit:e=>{e.preventDefault(),g(nt(u.wording))
},children:[O(`div`,{class:`row`,children:[O(`h2`,{class:`grow cut`,dir:`auto`,children:i||A(`new`)}),s?.has_content&&O(`span`,{class:`chip`,children:[O(ee,{}),A(`content`)]}),s?.file&&O(`span`,{class:`chip`,children:[O(r,{}),s.file]}),O(t,{bare:!0,icon:l,iconLabel:A(`back`),onClick:()=>{a.value=null
}})]}),O(`fieldset`,{disabled:v||f.value,children:[i===``&&O(k,{label:A(`name`),required:!0,value:u.name,onInput:({currentTarget:e})=>h({...u,name:e.value})}),O(z,{wording:u.wording,onChange:e=>h({...u,wording:{...u.wording,...e}})})]}),d.value&&O(`p`,{class:`refusal`,role:`alert`,children:d}),v?O(`p`,{class:`soft`,children:A(`foreign`)}):O(`div`,{class:`row wraps`,children:[O(t,{primary:!0,type:`submit`,children:A(`save`)}),c&&O(t,{bare:!0,onClick:()=>h(null),children:A(`discard`)}),O(`span`,{class:`grow soft`,role:`status`,children:o.value===i&&A(`saved`)}),s&&O(t,{bare:!p.value,onClick:_,children:A(p.value?`delete.sure`:`delete`)})]})]})}
var ot=E(async()=>(await n(async()=>{let{Articles:e}=await import(`./articles-Articles.js`)
;return{Articles:e}},__vite__mapDeps([0,1,2,3,4,5]),import.meta.url)).Articles)
,Z=()=>p.value.tab===`articles`
;function st({who:e}){let t=o(()=>new et(e.agent),[])
,n=m([...t.drafts.peek().keys()].at(-1)??null)
,r=m(null)
,i=m(``)
,a=async()=>{await c(),i.value=await t.load().then(()=>``,X)
}
,l=o(()=>new s(e,{store:new v(`sessionStorage`,`holdfast.responses.`),onFrame:()=>{},onConnect:()=>void a()}),[])
;if(D(()=>(l.start(),()=>l.stop()),[]),Z())return O(h,{page:`responses`,socket:l,children:O(ot,{tabs:O(Q,{})})});let u=t.entries.value
;return O(h,{page:`responses`,socket:l,status:u&&O(`span`,{children:A(`version`,{version:u.version})}),children:O(`main`,{class:`library ${n.value===null?``:`edits`}`,children:[O(`h1`,{class:`unseen`,children:A(`title`)}),u?O(ut,{library:t,open:n}):O(`p`,{class:`empty`,role:`alert`,children:i}),O(`div`,{class:`leaf`,children:u&&(n.value===null?O(`p`,{class:`empty`,children:A(`choose`)}):O(at,{library:t,name:n.value,open:n,saved:r},n.value))})]})})}
function Q(){let e=(e,t)=>O(`button`,{type:`button`,"aria-pressed":Z()===(e!==``),onClick:()=>ae({tab:e},{step:!0}),children:t})
;return O(`div`,{class:`library-tabs`,children:[e(``,A(`title`)),e(`articles`,A(`articles`))]})}
var ct=({name:e,wording:t})=>u([e,`/${t.shortcut??``}`,t.category,...Object.values(t.text)].join(` `))
,lt=(e,t)=>(e.wording.category??``).localeCompare(t.wording.category??``)||e.name.localeCompare(t.name)
;function ut({library:e,open:n}){let r=m(``)
,i=u(r.value)
,a=(e.entries.value?.responses??[]).filter(e=>ct(e).includes(i)).sort(lt)
;return O(`div`,{class:`entries`,children:[O(Q,{}),O(`div`,{class:`row`,children:[O(`input`,{type:`search`,class:`field`,"aria-label":A(`find`),placeholder:A(`find`),onInput:({currentTarget:e})=>{r.value=e.value
}}),O(t,{icon:C,onClick:()=>{n.value=``
},children:A(`new`)})]}),a.length===0&&O(`p`,{class:`empty`,children:A(`none`)}),O(`ul`,{children:a.map(({name:t,wording:r})=>O(`li`,{children:O(`button`,{type:`button`,"aria-current":n.value===t||void 0,onClick:()=>{n.value=t
},children:[O(`span`,{class:`row`,children:[O(`b`,{class:`cut`,dir:`auto`,children:t}),r.shortcut&&O(`kbd`,{children:[`/`,r.shortcut]}),O(`span`,{class:`grow`}),O(`span`,{class:`soft small-text cut`,children:e.drafts.value.has(t)?A(`unsaved`):r.category})]}),O(`span`,{class:`soft cut`,dir:`auto`,children:L(r.text[``]??r.text.en??Object.values(r.text)[0]??``)})]})},t))})]})}
var $=document.getElementById(`page`)
;await se(navigator.languages,_),$&&ie(O(function(){let e=te.value
;return e?O(st,{who:e},e.agent):O(w,{})},{}),$);
