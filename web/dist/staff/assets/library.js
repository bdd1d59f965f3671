import{Er as e,Gr as t,Or as n,Wr as r,Zn as i,_t as a,br as o,mt as s,ni as c,wr as l,xr as u}from"./shared.js";import{r as d}from"./macros.js";var f=t({articles:`Articles`,title:`Responses`,find:`Search responses`,new:`New response`,none:`No responses found.`,choose:`Select a response or create one. Agents insert responses by typing / in the message box.`,back:`Back to list`,name:`Name`,"name.taken":`A response named {name} already exists. Choose another name.`,shortcut:`Shortcut`,"shortcut.hint":`one word`,category:`Category`,optional:`optional`,units:`Available to`,"units.all":`Select none to make it available to everyone.`,"units.needed":`Select at least one of your units.`,text:`Text`,"text.in":`Text in {language}`,"text.needed":`Enter the response text.`,"language.add":`Add a language`,"placeholder.first_name":`First name`,"placeholder.nick":`Customer name`,"placeholder.agent":`Agent name`,"placeholder.contact.email":`Customer email`,"placeholder.contact.phone":`Customer phone`,"placeholder.insert":`Insert a placeholder`,"placeholder.unknown":`{text} is not a placeholder and would be sent as written.`,"placeholder.help":`If the name is unknown, {{name}|there} writes “there”, and {, {name}} also omits the comma. Empty translations are not saved.`,effects:`Also do`,"effects.hint":`These steps make it a macro, which needs no text.`,add_tags:`Add a tag`,remove_tags:`Remove a tag`,assign:`Assign to`,"assign.none":`No change`,"assign.queue":`Queue {name}`,ending:`Afterwards`,"ending.open":`Keep open`,"ending.snooze":`Snooze`,"ending.complete":`Complete`,snooze:`How long`,"snooze.default":`As the service usually does`,content:`Includes quick replies, cards or a form`,foreign:`This response is shared with other units. Only an admin can change it.`,save:`Save`,saved:`Saved. Agents can use it now.`,unsaved:`Unsaved changes`,discard:`Discard changes`,delete:`Delete`,"delete.sure":`Delete for everyone`,changed:`Another user changed this response: “{text}” Save again to overwrite it.`,deleted:`Another user deleted this response. Save again to restore it.`,version:`Version {version}`},{de:()=>r(()=>import(`./responses-de.js`),[],import.meta.url)})
;function p(e,t){if(t.has(e))throw TypeError(`Cannot initialize the same private elements twice on an object`)}
function m(e,t){p(e,t),t.add(e)
}
function h(e,t,n){p(e,t),t.set(e,n)
}
function g(e,t,n){if(typeof e==`function`?e===t:e.has(t))return arguments.length<3?t:n;throw TypeError(`Private element is not present on this object`)}
function _(e,t,n){return e.set(g(e,t),n),n}
function v(e,t){return e.get(g(e,t))}
var y=6
;function b(e){if(!(e instanceof u))throw e;return e.code===`malformed_field`?n(a(e.message)):s(e.details)}
var x=e=>JSON.stringify(e&&[e.shortcut,e.category,e.units,Object.entries(e.text).sort(),d(e.effects)])
,S=new WeakMap
,C=new WeakSet
,w=class{constructor(e){m(this,C),h(this,S,void 0),this.entries=c(null),this.drafts=c(new Map),_(S,this,new o(`sessionStorage`,`holdfast.responses.${e}.`)),this.drafts.value=new Map(v(S,this).get(`drafts`))
}
entry(e){return this.entries.value?.responses.find(t=>t.name===e)}
keep(e,t){let n=new Map(this.drafts.value)
;t?n.set(e,t):n.delete(e),v(S,this).set(`drafts`,[...n]),this.drafts.value=n
}
async load(){let e=await i(`GET /v1/responses/entries`,{})
;e.version>=(this.entries.value?.version??0)&&(this.entries.value=e)
}
async change(t,n,r){for(let i=0
;;i+=1)try{await this.load();
let e=x(this.entry(t)?.wording??null)
;return e===x(r)||e===x(n)&&(await g(C,this,T).call(this,t,r),!0)}catch(t){if(!(t instanceof u&&(t.retryable||t.code===`version_conflict`))||i+1>=y)throw t;await e(l(i))
}}
}
;async function T(e,t){let{version:n,responses:r}=this.entries.value??{version:0,responses:[]}
,a={query:{name:e},header:{"If-Match":String(n)}}
,{version:o}=await(t?i(`PUT /v1/responses/entries`,{...a,body:t}):i(`DELETE /v1/responses/entries`,a))
,s=t?[{name:e,has_content:!1,file:null,editable:!0,...this.entry(e),wording:t}]:[]
;this.entries.value={version:o,responses:[...r.filter(t=>t.name!==e),...s]}
}
export{b as n,f as r,w as t};