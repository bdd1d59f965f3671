import{t as e}from"./defineProperty.js";import{a as t,i as n,n as r,r as i,t as a}from"./classPrivateFieldGet2.js";function o(e){this.content=e
}
o.prototype={constructor:o,find:function(e){for(var t=0
;t<this.content.length;t+=2)if(this.content[t]===e)return t;return-1},get:function(e){var t=this.find(e)
;return t==-1?void 0:this.content[t+1]},update:function(e,t,n){var r=n&&n!=e?this.remove(n):this
,i=r.find(e)
,a=r.content.slice()
;return i==-1?a.push(n||e,t):(a[i+1]=t,n&&(a[i]=n)),new o(a)},remove:function(e){var t=this.find(e)
;if(t==-1)return this;var n=this.content.slice()
;return n.splice(t,2),new o(n)},addToStart:function(e,t){return new o([e,t].concat(this.remove(e).content))},addToEnd:function(e,t){var n=this.remove(e).content.slice()
;return n.push(e,t),new o(n)},addBefore:function(e,t,n){var r=this.remove(t)
,i=r.content.slice()
,a=r.find(e)
;return i.splice(a==-1?i.length:a,0,t,n),new o(i)},forEach:function(e){for(var t=0
;t<this.content.length;t+=2)e(this.content[t],this.content[t+1])
},prepend:function(e){return(e=o.from(e)).size?new o(e.content.concat(this.subtract(e).content)):this},append:function(e){return(e=o.from(e)).size?new o(this.subtract(e).content.concat(e.content)):this},subtract:function(e){var t=this
;e=o.from(e);
for(var n=0
;n<e.content.length;n+=2)t=t.remove(e.content[n]);
return t},toObject:function(){var e={}
;return this.forEach(function(t,n){e[t]=n
}),e},get size(){return this.content.length>>1}},o.from=function(e){if(e instanceof o)return e;var t=[]
;if(e)for(var n
 in e)t.push(n,e[n]);
return new o(t)};
function s(e,t,n){for(let r=0
;;r++){if(r==e.childCount||r==t.childCount)return e.childCount==t.childCount?null:n;let i=e.child(r)
,a=t.child(r)
;if(i==a)n+=i.nodeSize;
else{if(!i.sameMarkup(a))return n;if(i.isText&&i.text!=a.text){let e=i.text
,t=a.text
,r=0
;for(;e[r]==t[r];r++)n++;
return r&&r<e.length&&r<t.length&&u(e.charCodeAt(r-1))&&l(e.charCodeAt(r))&&n--,n}if(i.content.size||a.content.size){let e=s(i.content,a.content,n+1)
;if(e!=null)return e}n+=i.nodeSize
}}}
function c(e,t,n,r){for(let i=e.childCount
,a=t.childCount
;;){if(i==0||a==0)return i==a?null:{a:n,b:r};let o=e.child(--i)
,s=t.child(--a)
,d=o.nodeSize
;if(o==s)n-=d,r-=d;
else{if(!o.sameMarkup(s))return{a:n,b:r};if(o.isText&&o.text!=s.text){let e=o.text
,t=s.text
,i=e.length
,a=t.length
;for(;i>0&&a>0&&e[i-1]==t[a-1];)i--,a--,n--,r--;
return i&&a&&i<e.length&&u(e.charCodeAt(i-1))&&l(e.charCodeAt(i))&&(n++,r++),{a:n,b:r}}if(o.content.size||s.content.size){let e=c(o.content,s.content,n-1,r-1)
;if(e)return e}n-=d,r-=d
}}}
function l(e){return e>=56320&&e<57344}
function u(e){return e>=55296&&e<56320}
var d=class e{constructor(e,t){if(this.content=e,this.size=t||0,t==null)for(let t=0
;t<e.length;t++)this.size+=e[t].nodeSize
}
nodesBetween(e,t,n,r=0,i){for(let a=0
,o=0
;o<t;a++){let s=this.content[a]
,c=o+s.nodeSize
;if(c>e&&n(s,r+o,i||null,a)!==!1&&s.content.size){let i=o+1
;s.nodesBetween(Math.max(0,e-i),Math.min(s.content.size,t-i),n,r+i)
}o=c
}}
descendants(e){this.nodesBetween(0,this.size,e)
}
textBetween(e,t,n,r){let i=``
,a=!0
;return this.nodesBetween(e,t,(o,s)=>{let c=o.isText?o.text.slice(Math.max(e,s)-s,t-s):o.isLeaf?r?typeof r==`function`?r(o):r:o.type.spec.leafText?o.type.spec.leafText(o):``:``
;o.isBlock&&(o.isLeaf&&c||o.isTextblock)&&n&&(a?a=!1:i+=n),i+=c
},0),i}
append(t){if(!t.size)return this;if(!this.size)return t;let n=this.lastChild
,r=t.firstChild
,i=this.content.slice()
,a=0
;for(n.isText&&n.sameMarkup(r)&&(i[i.length-1]=n.withText(n.text+r.text),a=1);a<t.content.length;a++)i.push(t.content[a]);
return new e(i,this.size+t.size)}
cut(t,n=this.size){if(t==0&&n==this.size)return this;let r=[]
,i=0
;if(n>t)for(let e=0
,a=0
;a<n;e++){let o=this.content[e]
,s=a+o.nodeSize
;s>t&&((a<t||s>n)&&(o=o.isText?o.cut(Math.max(0,t-a),Math.min(o.text.length,n-a)):o.cut(Math.max(0,t-a-1),Math.min(o.content.size,n-a-1))),r.push(o),i+=o.nodeSize),a=s
}return new e(r,i)}
cutByIndex(t,n){return t==n?e.empty:t==0&&n==this.content.length?this:new e(this.content.slice(t,n))}
replaceChild(t,n){let r=this.content[t]
;if(r==n)return this;let i=this.content.slice()
,a=this.size+n.nodeSize-r.nodeSize
;return i[t]=n,new e(i,a)}
addToStart(t){return new e([t].concat(this.content),this.size+t.nodeSize)}
addToEnd(t){return new e(this.content.concat(t),this.size+t.nodeSize)}
eq(e){if(this.content.length!=e.content.length)return!1;for(let t=0
;t<this.content.length;t++)if(!this.content[t].eq(e.content[t]))return!1;return!0}
get firstChild(){return this.content.length?this.content[0]:null}
get lastChild(){return this.content.length?this.content[this.content.length-1]:null}
get childCount(){return this.content.length}
child(e){let t=this.content[e]
;if(!t)throw RangeError(`Index `+e+` out of range for `+this);return t}
maybeChild(e){return this.content[e]||null}
forEach(e){for(let t=0
,n=0
;t<this.content.length;t++){let r=this.content[t]
;e(r,n,t),n+=r.nodeSize
}}
findDiffStart(e,t=0){return s(this,e,t)}
findDiffEnd(e,t=this.size,n=e.size){return c(this,e,t,n)}
findIndex(e){if(e==0)return p(0,e);if(e==this.size)return p(this.content.length,e);if(e>this.size||e<0)throw RangeError(`Position ${e} outside of fragment (${this})`);for(let t=0
,n=0
;;t++){let r=this.child(t)
,i=n+r.nodeSize
;if(i>=e)return i==e?p(t+1,i):p(t,n);n=i
}}
toString(){return`<`+this.toStringInner()+`>`}
toStringInner(){return this.content.join(`, `)}
toJSON(){return this.content.length?this.content.map(e=>e.toJSON()):null}
static fromJSON(t,n){if(!n)return e.empty;if(!Array.isArray(n))throw RangeError(`Invalid input for Fragment.fromJSON`);return e.fromArray(n.map(t.nodeFromJSON))}
static fromArray(t){if(!t.length)return e.empty;let n
,r=0
;for(let e=0
;e<t.length;e++){let i=t[e]
;r+=i.nodeSize,e&&i.isText&&t[e-1].sameMarkup(i)?(n||=t.slice(0,e),n[n.length-1]=i.withText(n[n.length-1].text+i.text)):n&&n.push(i)
}return new e(n||t,r)}
static from(t){if(!t)return e.empty;if(t instanceof e)return t;if(Array.isArray(t))return this.fromArray(t);if(t.attrs)return new e([t],t.nodeSize);throw RangeError(`Can not convert `+t+` to a Fragment`+(t.nodesBetween?` (looks like multiple versions of prosemirror-model were loaded)`:``))}
}
;d.empty=new d([],0);
var f={index:0,offset:0}
;function p(e,t){return f.index=e,f.offset=t,f}
function m(e,t){if(e===t)return!0;if(!(e&&typeof e==`object`)||!(t&&typeof t==`object`))return!1;let n=Array.isArray(e)
;if(Array.isArray(t)!=n)return!1;if(n){if(e.length!=t.length)return!1;for(let n=0
;n<e.length;n++)if(!m(e[n],t[n]))return!1}else{for(let n
 in e)if(!(n in t)||!m(e[n],t[n]))return!1;for(let n
 in t)if(!(n in e))return!1}return!0}
var h=class e{constructor(e,t){this.type=e,this.attrs=t
}
addToSet(e){let t
,n=!1
;for(let r=0
;r<e.length;r++){let i=e[r]
;if(this.eq(i))return e;if(this.type.excludes(i.type))t||=e.slice(0,r);
else if(i.type.excludes(this.type))return e;else!n&&i.type.rank>this.type.rank&&((t||=e.slice(0,r)).push(this),n=!0),t&&t.push(i)
}return t||=e.slice(),n||t.push(this),t}
removeFromSet(e){for(let t=0
;t<e.length;t++)if(this.eq(e[t]))return e.slice(0,t).concat(e.slice(t+1));return e}
isInSet(e){for(let t=0
;t<e.length;t++)if(this.eq(e[t]))return!0;return!1}
eq(e){return this==e||this.type==e.type&&m(this.attrs,e.attrs)}
toJSON(){let e={type:this.type.name}
;for(let t
 in this.attrs){e.attrs=this.attrs;
break}return e}
static fromJSON(e,t){if(!t)throw RangeError(`Invalid input for Mark.fromJSON`);let n=e.marks[t.type]
;if(!n)throw RangeError(`There is no mark type ${t.type} in this schema`);return n.create(t.attrs)}
static sameSet(e,t){if(e==t)return!0;if(e.length!=t.length)return!1;for(let n=0
;n<e.length;n++)if(!e[n].eq(t[n]))return!1;return!0}
static setFrom(t){if(!t||Array.isArray(t)&&t.length==0)return e.none;if(t instanceof e)return[t];let n=t.slice()
;return n.sort((e,t)=>e.type.rank-t.type.rank),n}
}
;h.none=[];
var g=class extends Error{}
,_=class e{constructor(e,t,n){this.content=e,this.openStart=t,this.openEnd=n
}
get size(){return this.content.size-this.openStart-this.openEnd}
insertAt(t,n){let r=v(this.content,t+this.openStart,n,this.openStart+1,this.openEnd+1)
;return r&&new e(r,this.openStart,this.openEnd)}
removeBetween(t,n){return new e(ee(this.content,t+this.openStart,n+this.openStart),this.openStart,this.openEnd)}
eq(e){return this.content.eq(e.content)&&this.openStart==e.openStart&&this.openEnd==e.openEnd}
toString(){return this.content+`(`+this.openStart+`,`+this.openEnd+`)`}
toJSON(){if(!this.content.size)return null;let e={content:this.content.toJSON()}
;return this.openStart>0&&(e.openStart=this.openStart),this.openEnd>0&&(e.openEnd=this.openEnd),e}
static fromJSON(t,n){if(!n)return e.empty;let r=n.openStart||0
,i=n.openEnd||0
;if(typeof r!=`number`||typeof i!=`number`)throw RangeError(`Invalid input for Slice.fromJSON`);return new e(d.fromJSON(t,n.content),r,i)}
static maxOpen(t,n=!0){let r=0
,i=0
;for(let e=t.firstChild
;e&&!e.isLeaf&&(n||!e.type.spec.isolating);e=e.firstChild)r++;
for(let e=t.lastChild
;e&&!e.isLeaf&&(n||!e.type.spec.isolating);e=e.lastChild)i++;
return new e(t,r,i)}
}
;_.empty=new _(d.empty,0,0);
function ee(e,t,n){let{index:r,offset:i}=e.findIndex(t)
,a=e.maybeChild(r)
,{index:o,offset:s}=e.findIndex(n)
;if(i==t||a.isText){if(s!=n&&!e.child(o).isText)throw RangeError(`Removing non-flat range`);return e.cut(0,t).append(e.cut(n))}if(r!=o)throw RangeError(`Removing non-flat range`);return e.replaceChild(r,a.copy(ee(a.content,t-i-1,n-i-1)))}
function v(e,t,n,r,i,a){let{index:o,offset:s}=e.findIndex(t)
,c=e.maybeChild(o)
;if(s==t||c.isText)return a&&r<=0&&i<=0&&!a.canReplace(o,o,n)?null:e.cut(0,t).append(n).append(e.cut(t));let l=v(c.content,t-s-1,n,o==0?r-1:0,o==e.childCount-1?i-1:0,c)
;return l&&e.replaceChild(o,c.copy(l))}
function te(e,t,n){if(n.openStart>e.depth)throw new g(`Inserted content deeper than insertion position`);if(e.depth-n.openStart!=t.depth-n.openEnd)throw new g(`Inconsistent open depths`);return y(e,t,n,0)}
function y(e,t,n,r){let i=e.index(r)
,a=e.node(r)
;if(i==t.index(r)&&r<e.depth-n.openStart){let o=y(e,t,n,r+1)
;return a.copy(a.content.replaceChild(i,o))}if(!n.content.size)return oe(a,ce(e,t,r));if(!n.openStart&&!n.openEnd&&e.depth==r&&t.depth==r){let r=e.parent
,i=r.content
;return oe(r,i.cut(0,e.parentOffset).append(n.content).append(i.cut(t.parentOffset)))}{let{start:i,end:o}=le(n,e)
;return oe(a,se(e,i,o,t,r))}}
function ne(e,t){if(!t.type.compatibleContent(e.type))throw new g(`Cannot join `+t.type.name+` onto `+e.type.name)}
function re(e,t,n){let r=e.node(n)
;return ne(r,t.node(n)),r}
function ie(e,t){let n=t.length-1
;n>=0&&e.isText&&e.sameMarkup(t[n])?t[n]=e.withText(t[n].text+e.text):t.push(e)
}
function ae(e,t,n,r){let i=(t||e).node(n)
,a=0
,o=t?t.index(n):i.childCount
;e&&(a=e.index(n),e.depth>n?a++:e.textOffset&&(ie(e.nodeAfter,r),a++));
for(let e=a
;e<o;e++)ie(i.child(e),r);
t&&t.depth==n&&t.textOffset&&ie(t.nodeBefore,r)
}
function oe(e,t){if(!e.type.validContent(t))throw new g(`Invalid content for node `+e.type.name);return e.copy(t)}
function se(e,t,n,r,i){let a=e.depth>i&&re(e,t,i+1)
,o=r.depth>i&&re(n,r,i+1)
,s=[]
;return ae(null,e,i,s),a&&o&&t.index(i)==n.index(i)?(ne(a,o),ie(oe(a,se(e,t,n,r,i+1)),s)):(a&&ie(oe(a,ce(e,t,i+1)),s),ae(t,n,i,s),o&&ie(oe(o,ce(n,r,i+1)),s)),ae(r,null,i,s),new d(s)}
function ce(e,t,n){let r=[]
;return ae(null,e,n,r),e.depth>n&&ie(oe(re(e,t,n+1),ce(e,t,n+1)),r),ae(t,null,n,r),new d(r)}
function le(e,t){let n=t.depth-e.openStart
,r=t.node(n).copy(e.content)
;for(let e=n-1
;e>=0;e--)r=t.node(e).copy(d.from(r));
return{start:r.resolveNoCache(e.openStart+n),end:r.resolveNoCache(r.content.size-e.openEnd-n)}}
var ue=class e{constructor(e,t,n){this.pos=e,this.path=t,this.parentOffset=n,this.depth=t.length/3-1
}
resolveDepth(e){return e==null?this.depth:e<0?this.depth+e:e}
get parent(){return this.node(this.depth)}
get doc(){return this.node(0)}
node(e){return this.path[this.resolveDepth(e)*3]}
index(e){return this.path[this.resolveDepth(e)*3+1]}
indexAfter(e){return e=this.resolveDepth(e),this.index(e)+(e==this.depth&&!this.textOffset?0:1)}
start(e){return(e=this.resolveDepth(e))==0?0:this.path[e*3-1]+1}
end(e){return e=this.resolveDepth(e),this.start(e)+this.node(e).content.size}
before(e){if(!(e=this.resolveDepth(e)))throw RangeError(`There is no position before the top-level node`);return e==this.depth+1?this.pos:this.path[e*3-1]}
after(e){if(!(e=this.resolveDepth(e)))throw RangeError(`There is no position after the top-level node`);return e==this.depth+1?this.pos:this.path[e*3-1]+this.path[e*3].nodeSize}
get textOffset(){return this.pos-this.path[this.path.length-1]}
get nodeAfter(){let e=this.parent
,t=this.index(this.depth)
;if(t==e.childCount)return null;let n=this.pos-this.path[this.path.length-1]
,r=e.child(t)
;return n?e.child(t).cut(n):r}
get nodeBefore(){let e=this.index(this.depth)
,t=this.pos-this.path[this.path.length-1]
;return t?this.parent.child(e).cut(0,t):e==0?null:this.parent.child(e-1)}
posAtIndex(e,t){t=this.resolveDepth(t);
let n=this.path[t*3]
,r=t==0?0:this.path[t*3-1]+1
;for(let t=0
;t<e;t++)r+=n.child(t).nodeSize;
return r}
marks(){let e=this.parent
,t=this.index()
;if(e.content.size==0)return h.none;if(this.textOffset)return e.child(t).marks;let n=e.maybeChild(t-1)
,r=e.maybeChild(t)
;if(!n){let e=n
;n=r,r=e
}let i=n.marks
;for(var a=0
;a<i.length;a++)i[a].type.spec.inclusive!==!1||r&&i[a].isInSet(r.marks)||(i=i[a--].removeFromSet(i));
return i}
marksAcross(e){let t=this.parent.maybeChild(this.index())
;if(!t||!t.isInline)return null;let n=t.marks
,r=e.parent.maybeChild(e.index())
;for(var i=0
;i<n.length;i++)n[i].type.spec.inclusive!==!1||r&&n[i].isInSet(r.marks)||(n=n[i--].removeFromSet(n));
return n}
sharedDepth(e){for(let t=this.depth
;t>0;t--)if(this.start(t)<=e&&this.end(t)>=e)return t;return 0}
blockRange(e=this,t){if(e.pos<this.pos)return e.blockRange(this);for(let n=this.depth-(this.parent.inlineContent||this.pos==e.pos?1:0)
;n>=0;n--)if(e.pos<=this.end(n)&&(!t||t(this.node(n))))return new me(this,e,n);return null}
sameParent(e){return this.pos-this.parentOffset==e.pos-e.parentOffset}
max(e){return e.pos>this.pos?e:this}
min(e){return e.pos<this.pos?e:this}
toString(){let e=``
;for(let t=1
;t<=this.depth;t++)e+=(e?`/`:``)+this.node(t).type.name+`_`+this.index(t-1);
return e+`:`+this.parentOffset}
static resolve(t,n){if(!(n>=0&&n<=t.content.size))throw RangeError(`Position `+n+` out of range`);let r=[]
,i=0
,a=n
;for(let e=t
;;){let{index:t,offset:n}=e.content.findIndex(a)
,o=a-n
;if(r.push(e,t,i+n),!o||(e=e.child(t),e.isText))break;a=o-1,i+=n+1
}return new e(n,r,a)}
static resolveCached(t,n){let r=pe.get(t)
;if(r)for(let e=0
;e<r.elts.length;e++){let t=r.elts[e]
;if(t.pos==n)return t}else pe.set(t,r=new de);
let i=r.elts[r.i]=e.resolve(t,n)
;return r.i=(r.i+1)%fe,i}
}
,de=class{constructor(){this.elts=[],this.i=0
}
}
,fe=12
,pe=new WeakMap
,me=class{constructor(e,t,n){this.$from=e,this.$to=t,this.depth=n
}
get start(){return this.$from.before(this.depth+1)}
get end(){return this.$to.after(this.depth+1)}
get parent(){return this.$from.node(this.depth)}
get startIndex(){return this.$from.index(this.depth)}
get endIndex(){return this.$to.indexAfter(this.depth)}
}
,he=Object.create(null)
,ge=class e{constructor(e,t,n,r=h.none){this.type=e,this.attrs=t,this.marks=r,this.content=n||d.empty
}
get children(){return this.content.content}
get nodeSize(){return this.isLeaf?1:2+this.content.size}
get childCount(){return this.content.childCount}
child(e){return this.content.child(e)}
maybeChild(e){return this.content.maybeChild(e)}
forEach(e){this.content.forEach(e)
}
nodesBetween(e,t,n,r=0){this.content.nodesBetween(e,t,n,r,this)
}
descendants(e){this.nodesBetween(0,this.content.size,e)
}
get textContent(){return this.isLeaf&&this.type.spec.leafText?this.type.spec.leafText(this):this.textBetween(0,this.content.size,``)}
textBetween(e,t,n,r){return this.content.textBetween(e,t,n,r)}
get firstChild(){return this.content.firstChild}
get lastChild(){return this.content.lastChild}
eq(e){return this==e||this.sameMarkup(e)&&this.content.eq(e.content)}
sameMarkup(e){return this.hasMarkup(e.type,e.attrs,e.marks)}
hasMarkup(e,t,n){return this.type==e&&m(this.attrs,t||e.defaultAttrs||he)&&h.sameSet(this.marks,n||h.none)}
copy(t=null){return t==this.content?this:new e(this.type,this.attrs,t,this.marks)}
mark(t){return t==this.marks?this:new e(this.type,this.attrs,this.content,t)}
cut(e,t=this.content.size){return e==0&&t==this.content.size?this:this.copy(this.content.cut(e,t))}
slice(e,t=this.content.size,n=!1){if(e==t)return _.empty;let r=this.resolve(e)
,i=this.resolve(t)
,a=n?0:r.sharedDepth(t)
,o=r.start(a)
;return new _(r.node(a).content.cut(r.pos-o,i.pos-o),r.depth-a,i.depth-a)}
replace(e,t,n){return te(this.resolve(e),this.resolve(t),n)}
nodeAt(e){for(let t=this
;;){let{index:n,offset:r}=t.content.findIndex(e)
;if(!(t=t.maybeChild(n)))return null;if(r==e||t.isText)return t;e-=r+1
}}
childAfter(e){let{index:t,offset:n}=this.content.findIndex(e)
;return{node:this.content.maybeChild(t),index:t,offset:n}}
childBefore(e){if(e==0)return{node:null,index:0,offset:0};let{index:t,offset:n}=this.content.findIndex(e)
;if(n<e)return{node:this.content.child(t),index:t,offset:n};let r=this.content.child(t-1)
;return{node:r,index:t-1,offset:n-r.nodeSize}}
resolve(e){return ue.resolveCached(this,e)}
resolveNoCache(e){return ue.resolve(this,e)}
rangeHasMark(e,t,n){let r=!1
;return t>e&&this.nodesBetween(e,t,e=>(n.isInSet(e.marks)&&(r=!0),!r)),r}
get isBlock(){return this.type.isBlock}
get isTextblock(){return this.type.isTextblock}
get inlineContent(){return this.type.inlineContent}
get isInline(){return this.type.isInline}
get isText(){return this.type.isText}
get isLeaf(){return this.type.isLeaf}
get isAtom(){return this.type.isAtom}
toString(){if(this.type.spec.toDebugString)return this.type.spec.toDebugString(this);let e=this.type.name
;return this.content.size&&(e+=`(`+this.content.toStringInner()+`)`),ye(this.marks,e)}
contentMatchAt(e){let t=this.type.contentMatch.matchFragment(this.content,0,e)
;if(!t)throw Error(`Called contentMatchAt on a node with invalid content`);return t}
canReplace(e,t,n=d.empty,r=0,i=n.childCount){let a=this.contentMatchAt(e).matchFragment(n,r,i)
,o=a&&a.matchFragment(this.content,t)
;if(!o||!o.validEnd)return!1;for(let e=r
;e<i;e++)if(!this.type.allowsMarks(n.child(e).marks))return!1;return!0}
canReplaceWith(e,t,n,r){if(r&&!this.type.allowsMarks(r))return!1;let i=this.contentMatchAt(e).matchType(n)
,a=i&&i.matchFragment(this.content,t)
;return a?a.validEnd:!1}
canAppend(e){return e.content.size?this.canReplace(this.childCount,this.childCount,e.content):this.type.compatibleContent(e.type)}
check(){this.type.checkContent(this.content),be(this.type.attrs,this.attrs,`node`,this.type.name);
let e=h.none
;for(let t=0
;t<this.marks.length;t++){let n=this.marks[t]
;be(n.type.attrs,n.attrs,`mark`,n.type.name),e=n.addToSet(e)
}if(!h.sameSet(e,this.marks))throw RangeError(`Invalid collection of marks for node ${this.type.name}: ${this.marks.map(e=>e.type.name)}`);this.content.forEach(e=>e.check())
}
toJSON(){let e={type:this.type.name}
;for(let t
 in this.attrs){e.attrs=this.attrs;
break}return this.content.size&&(e.content=this.content.toJSON()),this.marks.length&&(e.marks=this.marks.map(e=>e.toJSON())),e}
static fromJSON(e,t){if(!t)throw RangeError(`Invalid input for Node.fromJSON`);let n
;if(t.marks){if(!Array.isArray(t.marks))throw RangeError(`Invalid mark data for Node.fromJSON`);n=t.marks.map(e.markFromJSON)
}if(t.type==`text`){if(typeof t.text!=`string`)throw RangeError(`Invalid text node in JSON`);return e.text(t.text,n)}let r=d.fromJSON(e,t.content)
;return e.nodeType(t.type).create(t.attrs,r,n)}
}
;ge.prototype.text=void 0;
var _e=(()=>{let{stack:e}=Error(`/`)
;if(!e||!/\n\s*at\s/.test(e))return e=>e;let t=Object.create(null)
;return e=>(t[e],e)})()
,ve=class e extends ge{constructor(e,t,n,r){if(super(e,t,null,r),!n)throw RangeError(`Empty text nodes are not allowed`);this.text=n
}
toString(){return this.type.spec.toDebugString?this.type.spec.toDebugString(this):ye(this.marks,JSON.stringify(this.text))}
get textContent(){return this.text}
textBetween(e,t){return _e(this.text.slice(e,t))}
get nodeSize(){return this.text.length}
mark(t){return t==this.marks?this:new e(this.type,this.attrs,this.text,t)}
withText(t){return t==this.text?this:new e(this.type,this.attrs,t,this.marks)}
cut(e=0,t=this.text.length){return e==0&&t==this.text.length?this:this.withText(_e(this.text.slice(e,t)))}
eq(e){return this.sameMarkup(e)&&this.text==e.text}
toJSON(){let e=super.toJSON()
;return e.text=this.text,e}
}
;function ye(e,t){for(let n=e.length-1
;n>=0;n--)t=e[n].type.name+`(`+t+`)`;
return t}
function be(e,t,n,r){for(let i
 in t)if(!(i in e))throw RangeError(`Unsupported attribute ${i} for ${n} of type ${r}`);for(let n
 in e)e[n].validate&&e[n].validate(t[n])
}
var xe=class e{constructor(e){this.validEnd=e,this.next=[],this.wrapCache=[]
}
static parse(t,n){let r=new Se(t,n)
;if(r.next==null)return e.empty;let i=Ce(r)
;r.next&&r.err(`Unexpected trailing text`);
let a=ot(rt(i))
;return st(a,r),a}
matchType(e){for(let t=0
;t<this.next.length;t++)if(this.next[t].type==e)return this.next[t].next;return null}
matchFragment(e,t=0,n=e.childCount){let r=this
;for(let i=t
;r&&i<n;i++)r=r.matchType(e.child(i).type);
return r}
get inlineContent(){return this.next.length!=0&&this.next[0].type.isInline}
get defaultType(){for(let e=0
;e<this.next.length;e++){let{type:t}=this.next[e]
;if(!(t.isText||t.hasRequiredAttrs()))return t}return null}
compatible(e){for(let t=0
;t<this.next.length;t++)for(let n=0
;n<e.next.length;n++)if(this.next[t].type==e.next[n].type)return!0;return!1}
fillBefore(e,t=!1,n=0){let r=[this]
;function i(a,o){let s=a.matchFragment(e,n)
;if(s&&(!t||s.validEnd))return d.from(o.map(e=>e.createAndFill()));for(let e=0
;e<a.next.length;e++){let{type:t,next:n}=a.next[e]
;if(!(t.isText||t.hasRequiredAttrs())&&r.indexOf(n)==-1){r.push(n);
let e=i(n,o.concat(t))
;if(e)return e}}return null}
return i(this,[])}
findWrapping(e){for(let t=0
;t<this.wrapCache.length;t+=2)if(this.wrapCache[t]==e)return this.wrapCache[t+1];let t=this.computeWrapping(e)
;return this.wrapCache.push(e,t),t}
computeWrapping(e){let t=Object.create(null)
,n=[{match:this,type:null,via:null}]
;for(;n.length;){let r=n.shift()
,i=r.match
;if(i.matchType(e)){let e=[]
;for(let t=r
;t.type;t=t.via)e.push(t.type);
return e.reverse()}for(let e=0
;e<i.next.length;e++){let{type:a,next:o}=i.next[e]
;a.isLeaf||a.hasRequiredAttrs()||a.name in t||r.type&&!o.validEnd||(n.push({match:a.contentMatch,type:a,via:r}),t[a.name]=!0)
}}return null}
get edgeCount(){return this.next.length}
edge(e){if(e>=this.next.length)throw RangeError(`There's no ${e}th edge in this content match`);return this.next[e]}
toString(){let e=[]
;function t(n){e.push(n);
for(let r=0
;r<n.next.length;r++)e.indexOf(n.next[r].next)==-1&&t(n.next[r].next)
}
return t(this),e.map((t,n)=>{let r=n+(t.validEnd?`*`:` `)+` `
;for(let n=0
;n<t.next.length;n++)r+=(n?`, `:``)+t.next[n].type.name+`->`+e.indexOf(t.next[n].next);
return r}).join(`
`)}
}
;xe.empty=new xe(!0);
var Se=class{constructor(e,t){this.string=e,this.nodeTypes=t,this.inline=null,this.pos=0,this.tokens=e.split(/\s*(?=\b|\W|$)/),this.tokens[this.tokens.length-1]==``&&this.tokens.pop(),this.tokens[0]==``&&this.tokens.shift()
}
get next(){return this.tokens[this.pos]}
eat(e){return this.next==e&&(this.pos++||!0)}
err(e){throw SyntaxError(e+` (in content expression '`+this.string+`')`)}
}
;function Ce(e){let t=[]
;do t.push(we(e));
while(e.eat(`|`));return t.length==1?t[0]:{type:`choice`,exprs:t}}
function we(e){let t=[]
;do t.push(Te(e));
while(e.next&&e.next!=`)`&&e.next!=`|`);return t.length==1?t[0]:{type:`seq`,exprs:t}}
function Te(e){let t=nt(e)
;for(;;)if(e.eat(`+`))t={type:`plus`,expr:t};
else if(e.eat(`*`))t={type:`star`,expr:t};
else if(e.eat(`?`))t={type:`opt`,expr:t};
else if(e.eat(`{`))t=et(e,t);
else break;return t}
function Ee(e){/\D/.test(e.next)&&e.err(`Expected number, got '`+e.next+`'`);
let t=Number(e.next)
;return e.pos++,t}
function et(e,t){let n=Ee(e)
,r=n
;return e.eat(`,`)&&(r=e.next==`}`?-1:Ee(e)),e.eat(`}`)||e.err(`Unclosed braced range`),{type:`range`,min:n,max:r,expr:t}}
function tt(e,t){let n=e.nodeTypes
,r=n[t]
;if(r)return[r];let i=[]
;for(let e
 in n){let r=n[e]
;r.isInGroup(t)&&i.push(r)
}return i.length==0&&e.err(`No node type or group '`+t+`' found`),i}
function nt(e){if(e.eat(`(`)){let t=Ce(e)
;return e.eat(`)`)||e.err(`Missing closing paren`),t}if(/\W/.test(e.next))e.err(`Unexpected token '`+e.next+`'`);
else{let t=tt(e,e.next).map(t=>(e.inline==null?e.inline=t.isInline:e.inline!=t.isInline&&e.err(`Mixing inline and block content`),{type:`name`,value:t}))
;return e.pos++,t.length==1?t[0]:{type:`choice`,exprs:t}}}
function rt(e){let t=[[]]
;return i(a(e,0),n()),t;function n(){return t.push([])-1}
function r(e,n,r){let i={term:r,to:n}
;return t[e].push(i),i}
function i(e,t){e.forEach(e=>e.to=t)
}
function a(e,t){if(e.type==`choice`)return e.exprs.reduce((e,n)=>e.concat(a(n,t)),[]);if(e.type==`seq`)for(let r=0
;;r++){let o=a(e.exprs[r],t)
;if(r==e.exprs.length-1)return o;i(o,t=n())
}else if(e.type==`star`){let o=n()
;return r(t,o),i(a(e.expr,o),o),[r(o)]}else if(e.type==`plus`){let o=n()
;return i(a(e.expr,t),o),i(a(e.expr,o),o),[r(o)]}else if(e.type==`opt`)return[r(t)].concat(a(e.expr,t));else if(e.type==`range`){let o=t
;for(let t=0
;t<e.min;t++){let t=n()
;i(a(e.expr,o),t),o=t
}if(e.max==-1)i(a(e.expr,o),o);
else for(let t=e.min
;t<e.max;t++){let t=n()
;r(o,t),i(a(e.expr,o),t),o=t
}return[r(o)]}else if(e.type==`name`)return[r(t,void 0,e.value)];else throw Error(`Unknown expr type`)}
}
function it(e,t){return t-e}
function at(e,t){let n=[]
;return r(t),n.sort(it);function r(t){let i=e[t]
;if(i.length==1&&!i[0].term)return r(i[0].to);n.push(t);
for(let e=0
;e<i.length;e++){let{term:t,to:a}=i[e]
;!t&&n.indexOf(a)==-1&&r(a)
}}
}
function ot(e){let t=Object.create(null)
;return n(at(e,0));function n(r){let i=[]
;r.forEach(t=>{e[t].forEach(({term:t,to:n})=>{if(!t)return;let r
;for(let e=0
;e<i.length;e++)i[e][0]==t&&(r=i[e][1]);
at(e,n).forEach(e=>{r||i.push([t,r=[]]),r.indexOf(e)==-1&&r.push(e)
})
})
});
let a=t[r.join(`,`)]=new xe(r.indexOf(e.length-1)>-1)
;for(let e=0
;e<i.length;e++){let r=i[e][1].sort(it)
;a.next.push({type:i[e][0],next:t[r.join(`,`)]||n(r)})
}return a}
}
function st(e,t){for(let n=0
,r=[e]
;n<r.length;n++){let e=r[n]
,i=!e.validEnd
,a=[]
;for(let t=0
;t<e.next.length;t++){let{type:n,next:o}=e.next[t]
;a.push(n.name),i&&!(n.isText||n.hasRequiredAttrs())&&(i=!1),r.indexOf(o)==-1&&r.push(o)
}i&&t.err(`Only non-generatable nodes (`+a.join(`, `)+`) in a required position (see https://prosemirror.net/docs/guide/#generatable)`)
}}
function ct(e){let t=Object.create(null)
;for(let n
 in e){let r=e[n]
;if(!r.hasDefault)return null;t[n]=r.default
}return t}
function lt(e,t){let n=Object.create(null)
;for(let r
 in e){let i=e[r]
,a=t&&t[r]
;if(a===void 0){if(i.hasDefault)a=i.default;
else throw RangeError(`No value supplied for attribute `+r)}else i.validate&&i.validate(a);
n[r]=a
}return n}
function ut(e,t){let n=Object.create(null)
;if(t)for(let r
 in t)n[r]=new mt(e,r,t[r]);
return n}
var dt=class e{constructor(e,t,n){this.name=e,this.schema=t,this.spec=n,this.markSet=null,this.groups=n.group?n.group.split(` `):[],this.attrs=ut(e,n.attrs),this.defaultAttrs=ct(this.attrs),this.contentMatch=null,this.inlineContent=null,this.isBlock=!(n.inline||e==`text`),this.isText=e==`text`
}
get isInline(){return!this.isBlock}
get isTextblock(){return this.isBlock&&this.inlineContent}
get isLeaf(){return this.contentMatch==xe.empty}
get isAtom(){return this.isLeaf||!!this.spec.atom}
isInGroup(e){return this.groups.indexOf(e)>-1}
get whitespace(){return this.spec.whitespace||(this.spec.code?`pre`:`normal`)}
hasRequiredAttrs(){for(let e
 in this.attrs)if(this.attrs[e].isRequired)return!0;return!1}
compatibleContent(e){return this==e||this.contentMatch.compatible(e.contentMatch)}
computeAttrs(e){return!e&&this.defaultAttrs?this.defaultAttrs:lt(this.attrs,e)}
create(e=null,t,n){if(this.isText)throw Error(`NodeType.create can't construct text nodes`);return new ge(this,this.computeAttrs(e),d.from(t),h.setFrom(n))}
createChecked(e=null,t,n){return t=d.from(t),this.checkContent(t),new ge(this,this.computeAttrs(e),t,h.setFrom(n))}
createAndFill(e=null,t,n){if(e=this.computeAttrs(e),(t=d.from(t)).size){let e=this.contentMatch.fillBefore(t)
;if(!e)return null;t=e.append(t)
}let r=this.contentMatch.matchFragment(t)
,i=r&&r.fillBefore(d.empty,!0)
;return i?new ge(this,e,t.append(i),h.setFrom(n)):null}
validContent(e){let t=this.contentMatch.matchFragment(e)
;if(!t||!t.validEnd)return!1;for(let t=0
;t<e.childCount;t++)if(!this.allowsMarks(e.child(t).marks))return!1;return!0}
checkContent(e){if(!this.validContent(e))throw RangeError(`Invalid content for node ${this.name}: ${e.toString().slice(0,50)}`)}
checkAttrs(e){}
allowsMarkType(e){return this.markSet==null||this.markSet.indexOf(e)>-1}
allowsMarks(e){if(this.markSet==null)return!0;for(let t=0
;t<e.length;t++)if(!this.allowsMarkType(e[t].type))return!1;return!0}
allowedMarks(e){if(this.markSet==null)return e;let t
;for(let n=0
;n<e.length;n++)this.allowsMarkType(e[n].type)?t&&t.push(e[n]):t||=e.slice(0,n);
return t?t.length?t:h.none:e}
static compile(t,n){let r=Object.create(null)
;t.forEach((t,i)=>r[t]=new e(t,n,i));
let i=n.spec.topNode||`doc`
;if(!r[i])throw RangeError(`Schema is missing its top node type ('`+i+`')`);if(!r.text)throw RangeError(`Every schema needs a 'text' type`);for(let e
 in r.text.attrs)throw RangeError(`The text node type should not have attributes`);return r}
}
;function ft(e,t,n){let r=n.split(`|`)
;return n=>{let i=n===null?`null`:typeof n
;if(r.indexOf(i)<0)throw new pt(`Expected value of type ${r} for attribute ${t} on type ${e}, got ${i}`)}}
var pt=class extends Error{constructor(e,t){super(e),this.cause=t
}
}
,mt=class{constructor(e,t,n){this.hasDefault=Object.prototype.hasOwnProperty.call(n,`default`),this.default=n.default;
let{validate:r}=n
;this.validate=typeof r==`string`?ft(e,t,r):r?e=>{try{r(e)
}catch(e){throw e instanceof pt?e:e instanceof Error?new pt(e.message,e):new pt(String(e))}}:void 0
}
get isRequired(){return!this.hasDefault}
}
,ht=class e{constructor(e,t,n,r){this.name=e,this.rank=t,this.schema=n,this.spec=r,this.attrs=ut(e,r.attrs),this.excluded=null;
let i=ct(this.attrs)
;this.instance=i?new h(this,i):null
}
create(e=null){return!e&&this.instance?this.instance:new h(this,lt(this.attrs,e))}
static compile(t,n){let r=Object.create(null)
,i=0
;return t.forEach((t,a)=>r[t]=new e(t,i++,n,a)),r}
removeFromSet(e){for(var t=0
;t<e.length;t++)e[t].type==this&&(e=e.slice(0,t).concat(e.slice(t+1)),t--);
return e}
isInSet(e){for(let t=0
;t<e.length;t++)if(e[t].type==this)return e[t]}
excludes(e){return this.excluded.indexOf(e)>-1}
}
,gt=class{constructor(e){this.linebreakReplacement=null,this.cached=Object.create(null);
let t=this.spec={}
;for(let n
 in e)t[n]=e[n];
t.nodes=o.from(e.nodes),t.marks=o.from(e.marks||{}),this.nodes=dt.compile(this.spec.nodes,this),this.marks=ht.compile(this.spec.marks,this);
let n=Object.create(null)
;for(let e
 in this.nodes){if(e in this.marks)throw RangeError(e+` can not be both a node and a mark`);let t=this.nodes[e]
,r=t.spec.content||``
,i=t.spec.marks
;if(t.contentMatch=n[r]||(n[r]=xe.parse(r,this.nodes)),t.inlineContent=t.contentMatch.inlineContent,t.spec.linebreakReplacement){if(this.linebreakReplacement)throw RangeError(`Multiple linebreak nodes defined`);if(!t.isInline||!t.isLeaf)throw RangeError(`Linebreak replacement nodes must be inline leaf nodes`);this.linebreakReplacement=t
}t.markSet=i==`_`?null:i?_t(this,i.split(` `)):i==``||!t.inlineContent?[]:null
}for(let e
 in this.marks){let t=this.marks[e]
,n=t.spec.excludes
;t.excluded=n==null?[t]:n==``?[]:_t(this,n.split(` `))
}this.nodeFromJSON=e=>ge.fromJSON(this,e),this.markFromJSON=e=>h.fromJSON(this,e),this.topNodeType=this.nodes[this.spec.topNode||`doc`],this.cached.wrappings=Object.create(null)
}
node(e,t=null,n,r){if(typeof e==`string`)e=this.nodeType(e);
else if(!(e instanceof dt))throw RangeError(`Invalid node type: `+e);else if(e.schema!=this)throw RangeError(`Node type from different schema used (`+e.name+`)`);return e.createChecked(t,n,r)}
text(e,t){let n=this.nodes.text
;return new ve(n,n.defaultAttrs,e,h.setFrom(t))}
mark(e,t){return typeof e==`string`&&(e=this.marks[e]),e.create(t)}
nodeType(e){let t=this.nodes[e]
;if(!t)throw RangeError(`Unknown node type: `+e);return t}
}
;function _t(e,t){let n=[]
;for(let r=0
;r<t.length;r++){let i=t[r]
,a=e.marks[i]
,o=a
;if(a)n.push(a);
else for(let t
 in e.marks){let r=e.marks[t]
;(i==`_`||r.spec.group&&r.spec.group.split(` `).indexOf(i)>-1)&&n.push(o=r)
}if(!o)throw SyntaxError(`Unknown mark type: '`+t[r]+`'`)}return n}
function vt(e){return e.tag!=null}
function yt(e){return e.style!=null}
var bt=class e{constructor(e,t){this.schema=e,this.rules=t,this.tags=[],this.styles=[];
let n=this.matchedStyles=[]
;t.forEach(e=>{if(vt(e))this.tags.push(e);
else if(yt(e)){let t=/[^=]*/.exec(e.style)[0]
;n.indexOf(t)<0&&n.push(t),this.styles.push(e)
}}),this.normalizeLists=!this.tags.some(t=>{if(!/^(ul|ol)\b/.test(t.tag)||!t.node)return!1;let n=e.nodes[t.node]
;return n.contentMatch.matchType(n)})
}
parse(e,t={}){let n=new nn(this,t,!1)
;return n.addAll(e,h.none,t.from,t.to),n.finish()}
parseSlice(e,t={}){let n=new nn(this,t,!0)
;return n.addAll(e,h.none,t.from,t.to),_.maxOpen(n.finish())}
matchTag(e,t,n){for(let r=n?this.tags.indexOf(n)+1:0
;r<this.tags.length;r++){let n=this.tags[r]
;if(an(e,n.tag)&&(n.namespace===void 0||e.namespaceURI==n.namespace)&&(!n.context||t.matchesContext(n.context))){if(n.getAttrs){let t=n.getAttrs(e)
;if(t===!1)continue;n.attrs=t||void 0
}return n}}}
matchStyle(e,t,n,r){for(let i=r?this.styles.indexOf(r)+1:0
;i<this.styles.length;i++){let r=this.styles[i]
,a=r.style
;if(!(a.indexOf(e)!=0||r.context&&!n.matchesContext(r.context)||a.length>e.length&&(a.charCodeAt(e.length)!=61||a.slice(e.length+1)!=t))){if(r.getAttrs){let e=r.getAttrs(t)
;if(e===!1)continue;r.attrs=e||void 0
}return r}}}
static schemaRules(e){let t=[]
;function n(e){let n=e.priority==null?50:e.priority
,r=0
;for(;r<t.length;r++){let e=t[r]
;if((e.priority==null?50:e.priority)<n)break}t.splice(r,0,e)
}
for(let t
 in e.marks){let r=e.marks[t].spec.parseDOM
;r&&r.forEach(e=>{n(e=on(e)),e.mark||e.ignore||e.clearMark||(e.mark=t)
})
}for(let t
 in e.nodes){let r=e.nodes[t].spec.parseDOM
;r&&r.forEach(e=>{n(e=on(e)),e.node||e.ignore||e.mark||(e.node=t)
})
}return t}
static fromSchema(t){return t.cached.domParser||(t.cached.domParser=new e(t,e.schemaRules(t)))}
}
,xt={address:!0,article:!0,aside:!0,blockquote:!0,body:!0,canvas:!0,dd:!0,div:!0,dl:!0,fieldset:!0,figcaption:!0,figure:!0,footer:!0,form:!0,h1:!0,h2:!0,h3:!0,h4:!0,h5:!0,h6:!0,header:!0,hgroup:!0,hr:!0,li:!0,noscript:!0,ol:!0,output:!0,p:!0,pre:!0,section:!0,table:!0,tfoot:!0,ul:!0}
,St={head:!0,noscript:!0,object:!0,script:!0,style:!0,title:!0}
,Ct={ol:!0,ul:!0}
,wt=1
,Tt=2
,Et=4
;function en(e,t,n){return t==null?e&&e.whitespace==`pre`?3:n&-5:(t?wt:0)|(t===`full`?Tt:0)}
var tn=class{constructor(e,t,n,r,i,a){this.type=e,this.attrs=t,this.marks=n,this.solid=r,this.options=a,this.content=[],this.activeMarks=h.none,this.match=i||(a&Et?null:e.contentMatch)
}
findWrapping(e){if(!this.match){if(!this.type)return[];let t=this.type.contentMatch.fillBefore(d.from(e))
;if(t)this.match=this.type.contentMatch.matchFragment(t);
else{let t=this.type.contentMatch
,n
;return(n=t.findWrapping(e.type))?(this.match=t,n):null}}return this.match.findWrapping(e.type)}
finish(e){if(!(this.options&wt)){let e=this.content[this.content.length-1]
,t
;if(e&&e.isText&&(t=/[ \t\r\n\u000c]+$/.exec(e.text))){let n=e
;e.text.length==t[0].length?this.content.pop():this.content[this.content.length-1]=n.withText(n.text.slice(0,n.text.length-t[0].length))
}}let t=d.from(this.content)
;return!e&&this.match&&(t=t.append(this.match.fillBefore(d.empty,!0))),this.type?this.type.create(this.attrs,t,this.marks):t}
inlineContext(e){return this.type?this.type.inlineContent:this.content.length?this.content[0].isInline:e.parentNode&&!xt.hasOwnProperty(e.parentNode.nodeName.toLowerCase())}
}
,nn=class{constructor(e,t,n){this.parser=e,this.options=t,this.isOpen=n,this.open=0,this.localPreserveWS=!1;
let r=t.topNode
,i
,a=en(null,t.preserveWhitespace,0)|(n?Et:0)
;i=r?new tn(r.type,r.attrs,h.none,!0,t.topMatch||r.type.contentMatch,a):n?new tn(null,null,h.none,!0,null,a):new tn(e.schema.topNodeType,null,h.none,!0,null,a),this.nodes=[i],this.find=t.findPositions,this.needsBlock=!1
}
get top(){return this.nodes[this.open]}
addDOM(e,t){e.nodeType==3?this.addTextNode(e,t):e.nodeType==1&&this.addElement(e,t)
}
addTextNode(e,t){let n=e.nodeValue
,r=this.top
,i=r.options&Tt?`full`:this.localPreserveWS||(r.options&wt)>0
,{schema:a}=this.parser
;if(i===`full`||r.inlineContext(e)||/[^ \t\r\n\u000c]/.test(n)){if(!i){if(n=n.replace(/[ \t\r\n\u000c]+/g,` `),/^[ \t\r\n\u000c]/.test(n)&&this.open==this.nodes.length-1){let t=r.content[r.content.length-1]
,i=e.previousSibling
;(!t||i&&i.nodeName==`BR`||t.isText&&/[ \t\r\n\u000c]$/.test(t.text))&&(n=n.slice(1))
}}else if(i===`full`)n=n.replace(/\r\n?/g,`
`);
else if(a.linebreakReplacement&&/[\r\n]/.test(n)&&this.top.findWrapping(a.linebreakReplacement.create())){let e=n.split(/\r?\n|\r/)
;for(let n=0
;n<e.length;n++)n&&this.insertNode(a.linebreakReplacement.create(),t,!0),e[n]&&this.insertNode(a.text(e[n]),t,!/\S/.test(e[n]));
n=``
}else n=n.replace(/\r?\n|\r/g,` `);
n&&this.insertNode(a.text(n),t,!/\S/.test(n)),this.findInText(e)
}else this.findInside(e)
}
addElement(e,t,n){let r=this.localPreserveWS
,i=this.top
;(e.tagName==`PRE`||/pre/.test(e.style&&e.style.whiteSpace))&&(this.localPreserveWS=!0);
let a=e.nodeName.toLowerCase()
,o
;Ct.hasOwnProperty(a)&&this.parser.normalizeLists&&rn(e);
let s=this.options.ruleFromNode&&this.options.ruleFromNode(e)||(o=this.parser.matchTag(e,this,n))
;e:if(s?s.ignore:St.hasOwnProperty(a))this.findInside(e),this.ignoreFallback(e,t);
else if(!s||s.skip||s.closeParent){s&&s.closeParent?this.open=Math.max(0,this.open-1):s&&s.skip.nodeType&&(e=s.skip);
let n
,r=this.needsBlock
;if(xt.hasOwnProperty(a))i.content.length&&i.content[0].isInline&&this.open&&(this.open--,i=this.top),n=!0,i.type||(this.needsBlock=!0);
else if(!e.firstChild){this.leafFallback(e,t);
break e}let o=s&&s.skip?t:this.readStyles(e,t)
;o&&this.addAll(e,o),n&&this.sync(i),this.needsBlock=r
}else{let n=this.readStyles(e,t)
;n&&this.addElementByRule(e,s,n,s.consuming===!1?o:void 0)
}this.localPreserveWS=r
}
leafFallback(e,t){e.nodeName==`BR`&&this.top.type&&this.top.type.inlineContent&&this.addTextNode(e.ownerDocument.createTextNode(`
`),t)
}
ignoreFallback(e,t){e.nodeName!=`BR`||this.top.type&&this.top.type.inlineContent||this.findPlace(this.parser.schema.text(`-`),t,!0)
}
readStyles(e,t){let n=e.style
;if(n&&n.length)for(let e=0
;e<this.parser.matchedStyles.length;e++){let r=this.parser.matchedStyles[e]
,i=n.getPropertyValue(r)
;if(i)for(let e
;;){let n=this.parser.matchStyle(r,i,this,e)
;if(!n)break;if(n.ignore)return null;if(t=n.clearMark?t.filter(e=>!n.clearMark(e)):t.concat(this.parser.schema.marks[n.mark].create(n.attrs)),n.consuming===!1)e=n;
else break}}return t}
addElementByRule(e,t,n,r){let i
,a
;if(t.node){if((a=this.parser.schema.nodes[t.node]).isLeaf)this.insertNode(a.create(t.attrs),n,e.nodeName==`BR`)||this.leafFallback(e,n);
else{let e=this.enter(a,t.attrs||null,n,t.preserveWhitespace)
;e&&(i=!0,n=e)
}}else{let e=this.parser.schema.marks[t.mark]
;n=n.concat(e.create(t.attrs))
}let o=this.top
;if(a&&a.isLeaf)this.findInside(e);
else if(r)this.addElement(e,n,r);
else if(t.getContent)this.findInside(e),t.getContent(e,this.parser.schema).forEach(e=>this.insertNode(e,n,!1));
else{let r=e
;typeof t.contentElement==`string`?r=e.querySelector(t.contentElement):typeof t.contentElement==`function`?r=t.contentElement(e):t.contentElement&&(r=t.contentElement),this.findAround(e,r,!0),this.addAll(r,n),this.findAround(e,r,!1)
}i&&this.sync(o)&&this.open--
}
addAll(e,t,n,r){let i=n||0
;for(let a=n?e.childNodes[n]:e.firstChild
,o=r==null?null:e.childNodes[r]
;a!=o;a=a.nextSibling,++i)this.findAtPoint(e,i),this.addDOM(a,t);
this.findAtPoint(e,i)
}
findPlace(e,t,n){let r
,i
;for(let t=this.open
,a=0
;t>=0;t--){let o=this.nodes[t]
,s=o.findWrapping(e)
;if(s&&(!r||r.length>s.length+a)&&(r=s,i=o,!s.length))break;if(o.solid){if(n)break;a+=2
}}if(!r)return null;this.sync(i);
for(let e=0
;e<r.length;e++)t=this.enterInner(r[e],null,t,!1);
return t}
insertNode(e,t,n){if(e.isInline&&this.needsBlock&&!this.top.type){let e=this.textblockFromContext()
;e&&(t=this.enterInner(e,null,t))
}let r=this.findPlace(e,t,n)
;if(r){this.closeExtra();
let t=this.top
;t.match&&=t.match.matchType(e.type);
let n=h.none
;for(let i
 of r.concat(e.marks))(t.type?t.type.allowsMarkType(i.type):sn(i.type,e.type))&&(n=i.addToSet(n));
return t.content.push(e.mark(n)),!0}return!1}
enter(e,t,n,r){let i=this.findPlace(e.create(t),n,!1)
;return i&&=this.enterInner(e,t,n,!0,r)}
enterInner(e,t,n,r=!1,i){this.closeExtra();
let a=this.top
;a.match=a.match&&a.match.matchType(e);
let o=en(e,i,a.options)
;a.options&Et&&a.content.length==0&&(o|=Et);
let s=h.none
;return n=n.filter(t=>!(a.type?a.type.allowsMarkType(t.type):sn(t.type,e))||(s=t.addToSet(s),!1)),this.nodes.push(new tn(e,t,s,r,null,o)),this.open++,n}
closeExtra(e=!1){let t=this.nodes.length-1
;if(t>this.open){for(;t>this.open;t--)this.nodes[t-1].content.push(this.nodes[t].finish(e));
this.nodes.length=this.open+1
}}
finish(){return this.open=0,this.closeExtra(this.isOpen),this.nodes[0].finish(!!(this.isOpen||this.options.topOpen))}
sync(e){for(let t=this.open
;t>=0;t--)if(this.nodes[t]==e)return this.open=t,!0;else this.localPreserveWS&&(this.nodes[t].options|=wt);
return!1}
get currentPos(){this.closeExtra();
let e=0
;for(let t=this.open
;t>=0;t--){let n=this.nodes[t].content
;for(let t=n.length-1
;t>=0;t--)e+=n[t].nodeSize;
t&&e++
}return e}
findAtPoint(e,t){if(this.find)for(let n=0
;n<this.find.length;n++)this.find[n].node==e&&this.find[n].offset==t&&(this.find[n].pos=this.currentPos)
}
findInside(e){if(this.find)for(let t=0
;t<this.find.length;t++)this.find[t].pos==null&&e.nodeType==1&&e.contains(this.find[t].node)&&(this.find[t].pos=this.currentPos)
}
findAround(e,t,n){if(e!=t&&this.find)for(let r=0
;r<this.find.length;r++)this.find[r].pos==null&&e.nodeType==1&&e.contains(this.find[r].node)&&t.compareDocumentPosition(this.find[r].node)&(n?2:4)&&(this.find[r].pos=this.currentPos)
}
findInText(e){if(this.find)for(let t=0
;t<this.find.length;t++)this.find[t].node==e&&(this.find[t].pos=this.currentPos-(e.nodeValue.length-this.find[t].offset))
}
matchesContext(e){if(e.indexOf(`|`)>-1)return e.split(/\s*\|\s*/).some(this.matchesContext,this);let t=e.split(`/`)
,n=this.options.context
,r=!this.isOpen&&(!n||n.parent.type==this.nodes[0].type)
,i=-(n?n.depth+1:0)+ +!r
,a=(e,o)=>{for(;e>=0;e--){let s=t[e]
;if(s==``){if(e==t.length-1||e==0)continue;for(;o>=i;o--)if(a(e-1,o))return!0;return!1}{let e=o>0||o==0&&r?this.nodes[o].type:n&&o>=i?n.node(o-i).type:null
;if(!e||e.name!=s&&!e.isInGroup(s))return!1;o--
}}return!0}
;return a(t.length-1,this.open)}
textblockFromContext(){let e=this.options.context
;if(e)for(let t=e.depth
;t>=0;t--){let n=e.node(t).contentMatchAt(e.indexAfter(t)).defaultType
;if(n&&n.isTextblock&&n.defaultAttrs)return n}for(let e
 in this.parser.schema.nodes){let t=this.parser.schema.nodes[e]
;if(t.isTextblock&&t.defaultAttrs)return t}}
}
;function rn(e){for(let t=e.firstChild
,n=null
;t;t=t.nextSibling){let e=t.nodeType==1?t.nodeName.toLowerCase():null
;e&&Ct.hasOwnProperty(e)&&n?(n.appendChild(t),t=n):e==`li`?n=t:e&&(n=null)
}}
function an(e,t){return(e.matches||e.msMatchesSelector||e.webkitMatchesSelector||e.mozMatchesSelector).call(e,t)}
function on(e){let t={}
;for(let n
 in e)t[n]=e[n];
return t}
function sn(e,t){let n=t.schema.nodes
;for(let r
 in n){let i=n[r]
;if(!i.allowsMarkType(e))continue;let a=[]
,o=e=>{a.push(e);
for(let n=0
;n<e.edgeCount;n++){let{type:r,next:i}=e.edge(n)
;if(r==t||a.indexOf(i)<0&&o(i))return!0}}
;if(o(i.contentMatch))return!0}}
var cn=class e{constructor(e,t){this.nodes=e,this.marks=t
}
serializeFragment(e,t={},n){n||=un(t).createDocumentFragment();
let r=n
,i=[]
;return e.forEach(e=>{if(i.length||e.marks.length){let n=0
,a=0
;for(;n<i.length&&a<e.marks.length;){let t=e.marks[a]
;if(!this.marks[t.type.name])a++;
else{if(!t.eq(i[n][0])||t.type.spec.spanning===!1)break;n++,a++
}}for(;n<i.length;)r=i.pop()[1];
for(;a<e.marks.length;){let n=e.marks[a++]
,o=this.serializeMark(n,e.isInline,t)
;o&&(i.push([n,r]),r.appendChild(o.dom),r=o.contentDOM||o.dom)
}}r.appendChild(this.serializeNodeInner(e,t))
}),n}
serializeNodeInner(e,t){if(e.isText)return un(t).createTextNode(e.text);let{dom:n,contentDOM:r}=pn(un(t),this.nodes[e.type.name](e),null,e.attrs)
;if(r){if(e.isLeaf)throw RangeError(`Content hole not allowed in a leaf node spec`);this.serializeFragment(e.content,t,r)
}return n}
serializeNode(e,t={}){let n=this.serializeNodeInner(e,t)
;for(let r=e.marks.length-1
;r>=0;r--){let i=this.serializeMark(e.marks[r],e.isInline,t)
;i&&((i.contentDOM||i.dom).appendChild(n),n=i.dom)
}return n}
serializeMark(e,t,n={}){let r=this.marks[e.type.name]
;return r&&pn(un(n),r(e,t),null,e.attrs)}
static renderSpec(e,t,n=null,r){return typeof t==`string`?{dom:e.createTextNode(t)}:pn(e,t,n,r)}
static fromSchema(t){return t.cached.domSerializer||(t.cached.domSerializer=new e(this.nodesFromSchema(t),this.marksFromSchema(t)))}
static nodesFromSchema(e){let t=ln(e.nodes)
;return t.text||=e=>e.text,t}
static marksFromSchema(e){return ln(e.marks)}
}
;function ln(e){let t={}
;for(let n
 in e){let r=e[n].spec.toDOM
;r&&(t[n]=r)
}return t}
function un(e){return e.document||window.document}
var dn=new WeakMap
;function fn(e){let t=null
;function n(e){if(e&&typeof e==`object`){if(Array.isArray(e)){if(typeof e[0]==`string`)(t||=[]).push(e);
else for(let t=0
;t<e.length;t++)n(e[t])
}else for(let t
 in e)n(e[t])
}}
return n(e),t}
function pn(e,t,n,r){var i
;if(t.nodeType==1)return{dom:t};if(t.dom&&t.dom.nodeType==1)return t;let a=t[0]
,o
;if(typeof a!=`string`)throw RangeError(`Invalid array passed to renderSpec`);if(r&&(o=((i=dn.get(r))===void 0&&dn.set(r,i=fn(r)),i))&&o.indexOf(t)>-1)throw RangeError(`Using an array from an attribute object as a DOM spec. This may be an attempted cross site scripting attack.`);let s=a.indexOf(` `)
;s>0&&(n=a.slice(0,s),a=a.slice(s+1));
let c
,l=n?e.createElementNS(n,a):e.createElement(a)
,u=t[1]
,d=1
;if(u&&typeof u==`object`&&u.nodeType==null&&!Array.isArray(u)){d=2;
for(let e
 in u)if(u[e]!=null){let t=e.indexOf(` `)
;t>0?l.setAttributeNS(e.slice(0,t),e.slice(t+1),u[e]):e==`style`&&l.style?l.style.cssText=u[e]:l.setAttribute(e,u[e])
}}for(let i=d
;i<t.length;i++){let a=t[i]
;if(a===0){if(i<t.length-1||i>d)throw RangeError(`Content hole must be the only child of its parent node`);return{dom:l,contentDOM:l}}if(typeof a==`string`)l.appendChild(e.createTextNode(a));
else{let{dom:t,contentDOM:i}=pn(e,a,n,r)
;if(l.appendChild(t),i){if(c)throw RangeError(`Multiple content holes`);c=i
}}}return{dom:l,contentDOM:c}}
var mn=65535
,hn=2**16
;function gn(e,t){return e+t*hn}
function _n(e){return e&mn}
function vn(e){return(e-(e&mn))/hn}
var yn=1
,bn=2
,xn=4
,Sn=8
,Cn=class{constructor(e,t,n){this.pos=e,this.delInfo=t,this.recover=n
}
get deleted(){return(this.delInfo&Sn)>0}
get deletedBefore(){return(this.delInfo&5)>0}
get deletedAfter(){return(this.delInfo&6)>0}
get deletedAcross(){return(this.delInfo&xn)>0}
}
,b=class e{constructor(t,n=!1){if(this.ranges=t,this.inverted=n,!t.length&&e.empty)return e.empty}
recover(e){let t=0
,n=_n(e)
;if(!this.inverted)for(let e=0
;e<n;e++)t+=this.ranges[e*3+2]-this.ranges[e*3+1];
return this.ranges[n*3]+t+vn(e)}
mapResult(e,t=1){return this._map(e,t,!1)}
map(e,t=1){return this._map(e,t,!0)}
_map(e,t,n){let r=0
,i=this.inverted?2:1
,a=this.inverted?1:2
;for(let o=0
;o<this.ranges.length;o+=3){let s=this.ranges[o]-(this.inverted?r:0)
;if(s>e)break;let c=this.ranges[o+i]
,l=this.ranges[o+a]
,u=s+c
;if(e<=u){let i=c?e==s?-1:e==u?1:t:t
,a=s+r+(i<0?0:l)
;if(n)return a;let d=e==(t<0?s:u)?null:gn(o/3,e-s)
,f=0
;return c&&(f|=e==s?bn:e==u?yn:xn,t<0?e!=s:e!=u)&&(f|=Sn),new Cn(a,f,d)}r+=l-c
}return n?e+r:new Cn(e+r,0,null)}
touches(e,t){let n=0
,r=_n(t)
,i=this.inverted?2:1
,a=this.inverted?1:2
;for(let t=0
;t<this.ranges.length;t+=3){let o=this.ranges[t]-(this.inverted?n:0)
;if(o>e)break;let s=this.ranges[t+i]
;if(e<=o+s&&t==r*3)return!0;n+=this.ranges[t+a]-s
}return!1}
forEach(e){let t=this.inverted?2:1
,n=this.inverted?1:2
;for(let r=0
,i=0
;r<this.ranges.length;r+=3){let a=this.ranges[r]
,o=a-(this.inverted?i:0)
,s=a+(this.inverted?0:i)
,c=this.ranges[r+t]
,l=this.ranges[r+n]
;e(o,o+c,s,s+l),i+=l-c
}}
invert(){return new e(this.ranges,!this.inverted)}
compose(t){if(!this.ranges.length)return t;if(!t.ranges.length)return this;let n=new wn(this)
,r=new wn(t)
,i=[]
;for(;;){if(n.fromA==1e9&&r.fromA==1e9)return new e(i);let t
,a
,o
,s
;for(n.fromB<r.fromA?({fromA:t,del:o,ins:s}=n,a=n.fromB+s,n.next()):({del:o,ins:s}=r,t=r.fromA-n.off,a=r.fromA+o,r.next());;)if(n.fromB<r.fromA&&n.fromB<a){let e=Math.min(n.fromB+n.ins,a)-n.fromB
;o+=n.del-e,s+=n.ins-e,a=Math.max(a,n.fromB+n.ins),n.next()
}else if(r.fromA<a){let e=Math.min(r.fromA+r.del,a)-r.fromA
;o+=r.del-e,s+=r.ins-e,a=Math.max(a,r.fromA+r.del),r.next()
}else break;i.push(t,o,s)
}}
toString(){return(this.inverted?`-`:``)+JSON.stringify(this.ranges)}
static offset(t){return t==0?e.empty:new e(t<0?[0,-t,0]:[0,0,t])}
}
;b.empty=new b([]);
var wn=class{constructor(e){this.fromA=-1,this.fromB=-1,this.del=0,this.ins=0,this.off=0,this.i=0,this.ranges=e.ranges,this.inverted=e.inverted,this.next()
}
next(){return this.off+=this.ins-this.del,this.i==this.ranges.length?(this.fromA=this.fromB=1e9,this.ins=this.del=0):this.inverted?(this.fromB=this.ranges[this.i++],this.ins=this.ranges[this.i++],this.del=this.ranges[this.i++],this.fromA=this.fromB-this.off):(this.fromA=this.ranges[this.i++],this.del=this.ranges[this.i++],this.ins=this.ranges[this.i++],this.fromB=this.fromA+this.off),this}
}
,Tn=class e{constructor(e,t,n=0,r=e?e.length:0){this.mirror=t,this.from=n,this.to=r,this._maps=e||[],this.ownData=!(e||t)
}
get maps(){return this._maps}
slice(t=0,n=this.maps.length){return new e(this._maps,this.mirror,t,n)}
appendMap(e,t){this.ownData||=(this._maps=this._maps.slice(),this.mirror=this.mirror&&this.mirror.slice(),!0),this.to=this._maps.push(e),t!=null&&this.setMirror(this._maps.length-1,t)
}
appendMapping(e){for(let t=e.from
,n=this._maps.length
;t<e.to;t++){let r=e.getMirror(t)
;r!=null&&(r=r<t&&r>=e.from?n+(r-e.from):void 0),this.appendMap(e._maps[t],r)
}}
getMirror(e){if(this.mirror){for(let t=0
;t<this.mirror.length;t++)if(this.mirror[t]==e)return this.mirror[t+(t%2?-1:1)]}}
setMirror(e,t){this.mirror||=[],this.mirror.push(e,t)
}
appendMappingInverted(e){for(let t=e.to-1
,n=this._maps.length+(e.to-e.from)
;t>=e.from;t--){let r=e.getMirror(t)
;r!=null&&(r=r>t&&r<e.to?n-(r-e.from)-1:void 0),this.appendMap(e._maps[t].invert(),r)
}}
invert(){let t=new e
;return t.appendMappingInverted(this),t}
map(e,t=1){if(this.mirror)return this._map(e,t,!0);for(let n=this.from
;n<this.to;n++)e=this._maps[n].map(e,t);
return e}
mapResult(e,t=1){return this._map(e,t,!1)}
_map(e,t,n){let r=0
;for(let n=this.from
;n<this.to;n++){let i=this._maps[n].mapResult(e,t)
;if(i.recover!=null){let t=this.getMirror(n)
;if(t!=null&&t>n&&t<this.to){n=t,e=this._maps[t].recover(i.recover);
continue}}r|=i.delInfo,e=i.pos
}return n?e:new Cn(e,r,null)}
}
,En=Object.create(null)
,x=class{getMap(){return b.empty}
touchedMap(){return this.getMap()}
merge(e){return null}
static fromJSON(e,t){if(!t||!t.stepType)throw RangeError(`Invalid input for Step.fromJSON`);let n=En[t.stepType]
;if(!n)throw RangeError(`No step type ${t.stepType} defined`);return n.fromJSON(e,t)}
static jsonID(e,t){if(e in En)throw RangeError(`Duplicate use of step JSON ID `+e);return En[e]=t,t.prototype.jsonID=e,t}
}
,S=class e{constructor(e,t){this.doc=e,this.failed=t
}
static ok(t){return new e(t,null)}
static fail(t){return new e(null,t)}
static fromReplace(t,n,r,i){try{return e.ok(t.replace(n,r,i))}catch(t){if(t instanceof g)return e.fail(t.message);throw t}}
}
;function er(e,t,n){let r=[]
;for(let i=0
;i<e.childCount;i++){let a=e.child(i)
;a.content.size&&(a=a.copy(er(a.content,t,a))),a.isInline&&(a=t(a,n,i)),r.push(a)
}return d.fromArray(r)}
var tr=class e extends x{constructor(e,t,n){super(),this.from=e,this.to=t,this.mark=n
}
apply(e){let t=e.slice(this.from,this.to)
,n=e.resolve(this.from)
,r=n.node(n.sharedDepth(this.to))
,i=new _(er(t.content,(e,t)=>!e.isAtom||!t.type.allowsMarkType(this.mark.type)?e:e.mark(this.mark.addToSet(e.marks)),r),t.openStart,t.openEnd)
;return S.fromReplace(e,this.from,this.to,i)}
touchedMap(){let e=this.to-this.from
;return new b([this.from,e,e])}
invert(t){let n=[]
;return t.nodesBetween(this.from,this.to,(t,r)=>{if(t.isInline&&t.isAtom){let i=this.mark.addToSet(t.marks)
;if(!h.sameSet(i,t.marks)){let a=Math.max(this.from,r)
,o=Math.min(this.to,r+t.nodeSize)
;rr(nr,a,o,this.mark,n);
for(let r
 of t.marks)r.isInSet(i)||rr(e,a,o,r,n)
}}}),n.length==1?n[0]:new ir(n)}
map(t){let n=t.map(this.from,1)
,r=t.map(this.to,-1)
;return n>=r?null:new e(n,r,this.mark)}
merge(t){return t instanceof e&&t.mark.eq(this.mark)&&this.from<=t.to&&this.to>=t.from?new e(Math.min(this.from,t.from),Math.max(this.to,t.to),this.mark):null}
toJSON(){return{stepType:`addMark`,mark:this.mark.toJSON(),from:this.from,to:this.to}}
static fromJSON(t,n){if(typeof n.from!=`number`||typeof n.to!=`number`)throw RangeError(`Invalid input for AddMarkStep.fromJSON`);return new e(n.from,n.to,t.markFromJSON(n.mark))}
}
;x.jsonID(`addMark`,tr);
var nr=class e extends x{constructor(e,t,n){super(),this.from=e,this.to=t,this.mark=n
}
apply(e){let t=e.slice(this.from,this.to)
,n=new _(er(t.content,e=>e.mark(this.mark.removeFromSet(e.marks)),e),t.openStart,t.openEnd)
;return S.fromReplace(e,this.from,this.to,n)}
touchedMap(){let e=this.to-this.from
;return new b([this.from,e,e])}
invert(e){let t=[]
;return e.nodesBetween(this.from,this.to,(e,n)=>{e.isInline&&e.isAtom&&this.mark.isInSet(e.marks)&&rr(tr,Math.max(this.from,n),Math.min(this.to,n+e.nodeSize),this.mark,t)
}),t.length==1?t[0]:new ir(t)}
map(t){let n=t.map(this.from,1)
,r=t.map(this.to,-1)
;return n>=r?null:new e(n,r,this.mark)}
merge(t){return t instanceof e&&t.mark.eq(this.mark)&&this.from<=t.to&&this.to>=t.from?new e(Math.min(this.from,t.from),Math.max(this.to,t.to),this.mark):null}
toJSON(){return{stepType:`removeMark`,mark:this.mark.toJSON(),from:this.from,to:this.to}}
static fromJSON(t,n){if(typeof n.from!=`number`||typeof n.to!=`number`)throw RangeError(`Invalid input for RemoveMarkStep.fromJSON`);return new e(n.from,n.to,t.markFromJSON(n.mark))}
}
;x.jsonID(`removeMark`,nr);
function rr(e,t,n,r,i){let a=i.length?i[i.length-1]:null
;a&&a instanceof e&&a.to==t&&a.mark.eq(r)?i[i.length-1]=new e(a.from,n,r):i.push(new e(t,n,r))
}
var ir=class e extends x{constructor(e){super(),this.steps=e
}
apply(e){for(let t
 of this.steps){let n=t.apply(e)
;if(!n.doc)return n;e=n.doc
}return new S(e,null)}
touchedMap(){return this.steps.reduce((e,t)=>e.compose(t.touchedMap()),b.empty)}
invert(t){let n=[]
;for(let r
 of this.steps){let i=r.invert(t)
;i instanceof e?i.steps.forEach(e=>n.push(e)):n.push(i)
}return new e(n)}
map(t){let n=[]
;for(let e
 of this.steps){let r=e.map(t)
;r&&n.push(r)
}return n.length?new e(n):null}
toJSON(){return{stepType:`markSet`,steps:this.steps.map(e=>e.toJSON())}}
static fromJSON(t,n){if(!Array.isArray(n.steps)||!n.steps.every(e=>e.stepType==`addMark`||e.stepType==`removeMark`))throw RangeError(`Invalid JSON for MarkSetStep`);return new e(n.steps.map(e=>x.fromJSON(t,e)))}
}
;x.jsonID(`markSet`,ir);
var ar=class e extends x{constructor(e,t){super(),this.pos=e,this.mark=t
}
apply(e){let t=e.nodeAt(this.pos)
;if(!t)return S.fail(`No node at mark step's position`);let n=t.type.create(t.attrs,null,this.mark.addToSet(t.marks))
;return S.fromReplace(e,this.pos,this.pos+1,new _(d.from(n),0,+!n.isLeaf))}
touchedMap(){return new b([this.pos,1,1])}
invert(t){let n=t.nodeAt(this.pos)
;if(n){let t=this.mark.addToSet(n.marks)
;if(t.length==n.marks.length){for(let r=0
;r<n.marks.length;r++)if(!n.marks[r].isInSet(t))return new e(this.pos,n.marks[r]);return new e(this.pos,this.mark)}}return new or(this.pos,this.mark)}
map(t){let n=t.mapResult(this.pos,1)
;return n.deletedAfter?null:new e(n.pos,this.mark)}
toJSON(){return{stepType:`addNodeMark`,pos:this.pos,mark:this.mark.toJSON()}}
static fromJSON(t,n){if(typeof n.pos!=`number`)throw RangeError(`Invalid input for AddNodeMarkStep.fromJSON`);return new e(n.pos,t.markFromJSON(n.mark))}
}
;x.jsonID(`addNodeMark`,ar);
var or=class e extends x{constructor(e,t){super(),this.pos=e,this.mark=t
}
apply(e){let t=e.nodeAt(this.pos)
;if(!t)return S.fail(`No node at mark step's position`);let n=t.type.create(t.attrs,null,this.mark.removeFromSet(t.marks))
;return S.fromReplace(e,this.pos,this.pos+1,new _(d.from(n),0,+!n.isLeaf))}
touchedMap(){return new b([this.pos,1,1])}
invert(e){let t=e.nodeAt(this.pos)
;return!t||!this.mark.isInSet(t.marks)?this:new ar(this.pos,this.mark)}
map(t){let n=t.mapResult(this.pos,1)
;return n.deletedAfter?null:new e(n.pos,this.mark)}
toJSON(){return{stepType:`removeNodeMark`,pos:this.pos,mark:this.mark.toJSON()}}
static fromJSON(t,n){if(typeof n.pos!=`number`)throw RangeError(`Invalid input for RemoveNodeMarkStep.fromJSON`);return new e(n.pos,t.markFromJSON(n.mark))}
}
;x.jsonID(`removeNodeMark`,or);
var sr=class e extends x{constructor(e,t,n,r=!1){super(),this.from=e,this.to=t,this.slice=n,this.structure=r
}
apply(e){return this.structure&&cr(e,this.from,this.to)?S.fail(`Structure replace would overwrite content`):S.fromReplace(e,this.from,this.to,this.slice)}
getMap(){return new b([this.from,this.to-this.from,this.slice.size])}
invert(t){return new e(this.from,this.from+this.slice.size,t.slice(this.from,this.to))}
map(t){let n=t.mapResult(this.to,-1)
,r=this.from==this.to&&e.MAP_BIAS<0?n:t.mapResult(this.from,1)
;return r.deletedAcross&&n.deletedAcross?null:new e(r.pos,Math.max(r.pos,n.pos),this.slice,this.structure)}
merge(t){if(!(t instanceof e)||t.structure||this.structure)return null;if(this.from+this.slice.size==t.from&&!this.slice.openEnd&&!t.slice.openStart){let n=this.slice.size+t.slice.size==0?_.empty:new _(this.slice.content.append(t.slice.content),this.slice.openStart,t.slice.openEnd)
;return new e(this.from,this.to+(t.to-t.from),n,this.structure)}if(t.to==this.from&&!this.slice.openStart&&!t.slice.openEnd){let n=this.slice.size+t.slice.size==0?_.empty:new _(t.slice.content.append(this.slice.content),t.slice.openStart,this.slice.openEnd)
;return new e(t.from,this.to,n,this.structure)}return null}
toJSON(){let e={stepType:`replace`,from:this.from,to:this.to}
;return this.slice.size&&(e.slice=this.slice.toJSON()),this.structure&&(e.structure=!0),e}
static fromJSON(t,n){if(typeof n.from!=`number`||typeof n.to!=`number`)throw RangeError(`Invalid input for ReplaceStep.fromJSON`);return new e(n.from,n.to,_.fromJSON(t,n.slice),!!n.structure)}
}
;sr.MAP_BIAS=1,x.jsonID(`replace`,sr);
var C=class e extends x{constructor(e,t,n,r,i,a,o=!1){super(),this.from=e,this.to=t,this.gapFrom=n,this.gapTo=r,this.slice=i,this.insert=a,this.structure=o
}
apply(e){if(this.structure&&(cr(e,this.from,this.gapFrom)||cr(e,this.gapTo,this.to)))return S.fail(`Structure gap-replace would overwrite content`);let t=e.slice(this.gapFrom,this.gapTo)
;if(t.openStart||t.openEnd)return S.fail(`Gap is not a flat range`);let n=this.slice.insertAt(this.insert,t.content)
;return n?S.fromReplace(e,this.from,this.to,n):S.fail(`Content does not fit in gap`)}
getMap(){return new b([this.from,this.gapFrom-this.from,this.insert,this.gapTo,this.to-this.gapTo,this.slice.size-this.insert])}
invert(t){let n=this.gapTo-this.gapFrom
;return new e(this.from,this.from+this.slice.size+n,this.from+this.insert,this.from+this.insert+n,t.slice(this.from,this.to).removeBetween(this.gapFrom-this.from,this.gapTo-this.from),this.gapFrom-this.from,this.structure)}
map(t){let n=t.mapResult(this.from,1)
,r=t.mapResult(this.to,-1)
,i=this.from==this.gapFrom?n.pos:t.map(this.gapFrom,-1)
,a=this.to==this.gapTo?r.pos:t.map(this.gapTo,1)
;return n.deletedAcross&&r.deletedAcross||i<n.pos||a>r.pos||i>a?null:new e(n.pos,r.pos,i,a,this.slice,this.insert,this.structure)}
toJSON(){let e={stepType:`replaceAround`,from:this.from,to:this.to,gapFrom:this.gapFrom,gapTo:this.gapTo,insert:this.insert}
;return this.slice.size&&(e.slice=this.slice.toJSON()),this.structure&&(e.structure=!0),e}
static fromJSON(t,n){if(typeof n.from!=`number`||typeof n.to!=`number`||typeof n.gapFrom!=`number`||typeof n.gapTo!=`number`||typeof n.insert!=`number`)throw RangeError(`Invalid input for ReplaceAroundStep.fromJSON`);return new e(n.from,n.to,n.gapFrom,n.gapTo,_.fromJSON(t,n.slice),n.insert,!!n.structure)}
}
;x.jsonID(`replaceAround`,C);
function cr(e,t,n){let r=e.resolve(t)
,i=n-t
,a=r.depth
;for(;i>0&&a>0&&r.indexAfter(a)==r.node(a).childCount;)a--,i--;
if(i>0){let e=r.node(a).maybeChild(r.indexAfter(a))
;for(;i>0;){if(!e||e.isLeaf)return!0;e=e.firstChild,i--
}}return!1}
function lr(e,t,n,r){let i=[]
;e.doc.nodesBetween(t,n,(e,a,o)=>{if(!e.isInline)return;let s=e.marks
;!r.isInSet(s)&&o.type.allowsMarkType(r.type)&&rr(tr,Math.max(a,t),Math.min(a+e.nodeSize,n),r,i)
}),i.forEach(t=>e.step(t))
}
function ur(e,t,n,r){let i=[]
,a=0
;e.doc.nodesBetween(t,n,(e,o)=>{if(!e.isInline||!e.isAtom)return;a++;
let s=null
;if(r instanceof ht){let t=e.marks
,n
;for(;n=r.isInSet(t);)(s||=[]).push(n),t=n.removeFromSet(t)
}else r?r.isInSet(e.marks)&&(s=[r]):s=e.marks;
if(s&&s.length){let r=Math.min(o+e.nodeSize,n)
;for(let e=0
;e<s.length;e++){let n=s[e]
,c
;for(let e=0
;e<i.length;e++){let t=i[e]
;t.step==a-1&&n.eq(i[e].style)&&(c=t)
}c?(c.to=r,c.step=a):i.push({style:n,from:Math.max(o,t),to:r,step:a})
}}}),i.forEach(t=>e.step(new nr(t.from,t.to,t.style)))
}
function dr(e,t,n,r=n.contentMatch,i=!0){let a=e.doc.nodeAt(t)
,o=[]
,s=t+1
;for(let t=0
;t<a.childCount;t++){let c=a.child(t)
,l=s+c.nodeSize
,u=r.matchType(c.type)
;if(!u)o.push(new sr(s,l,_.empty));
else{r=u;
for(let t=0
;t<c.marks.length;t++)n.allowsMarkType(c.marks[t].type)||e.step(new nr(s,l,c.marks[t]));
if(i&&c.isText&&n.whitespace!=`pre`){let e
,t=/\r?\n|\r/g
,r
;for(;e=t.exec(c.text);)r||=new _(d.from(n.schema.text(` `,n.allowedMarks(c.marks))),0,0),o.push(new sr(s+e.index,s+e.index+e[0].length,r))
}}s=l
}if(!r.validEnd){let t=r.fillBefore(d.empty,!0)
;e.replace(s,s,new _(t,0,0))
}for(let t=o.length-1
;t>=0;t--)e.step(o[t])
}
function fr(e,t,n){return(t==0||e.canReplace(t,e.childCount))&&(n==e.childCount||e.canReplace(0,n))}
function pr(e){let t=e.parent.content.cutByIndex(e.startIndex,e.endIndex)
;for(let n=e.depth
,r=0
,i=0
;;--n){let a=e.$from.node(n)
,o=e.$from.index(n)+r
,s=e.$to.indexAfter(n)-i
;if(n<e.depth&&a.canReplace(o,s,t))return n;if(n==0||a.type.spec.isolating||!fr(a,o,s))break;o&&(r=1),s<a.childCount&&(i=1)
}return null}
function mr(e,t,n){let{$from:r,$to:i,depth:a}=t
,o=r.before(a+1)
,s=i.after(a+1)
,c=o
,l=s
,u=d.empty
,f=0
;for(let e=a
,t=!1
;e>n;e--)t||r.index(e)>0?(t=!0,u=d.from(r.node(e).copy(u)),f++):c--;
let p=d.empty
,m=0
;for(let e=a
,t=!1
;e>n;e--)t||i.after(e+1)<i.end(e)?(t=!0,p=d.from(i.node(e).copy(p)),m++):l++;
e.step(new C(c,l,o,s,new _(u.append(p),f,m),u.size-f,!0))
}
function hr(e,t,n=null,r=e){let i=_r(e,t)
,a=i&&vr(r,t)
;return a?i.map(gr).concat({type:t,attrs:n}).concat(a.map(gr)):null}
function gr(e){return{type:e,attrs:null}}
function _r(e,t){let{parent:n,startIndex:r,endIndex:i}=e
,a=n.contentMatchAt(r).findWrapping(t)
;if(!a)return null;let o=a.length?a[0]:t
;return n.canReplaceWith(r,i,o)?a:null}
function vr(e,t){let{parent:n,startIndex:r,endIndex:i}=e
,a=n.child(r)
,o=t.contentMatch.findWrapping(a.type)
;if(!o)return null;let s=(o.length?o[o.length-1]:t).contentMatch
;for(let e=r
;s&&e<i;e++)s=s.matchType(n.child(e).type);
return!s||!s.validEnd?null:o}
function yr(e,t,n){let r=d.empty
;for(let e=n.length-1
;e>=0;e--){if(r.size){let t=n[e].type.contentMatch.matchFragment(r)
;if(!t||!t.validEnd)throw RangeError(`Wrapper type given to Transform.wrap does not form valid content of its parent wrapper`)}r=d.from(n[e].type.create(n[e].attrs,r))
}let i=t.start
,a=t.end
;e.step(new C(i,a,i,a,new _(r,0,0),n.length,!0))
}
function br(e,t,n,r,i){if(!r.isTextblock)throw RangeError(`Type given to setBlockType should be a textblock`);let a=e.steps.length
;e.doc.nodesBetween(t,n,(t,n)=>{let o=typeof i==`function`?i(t):i
;if(t.isTextblock&&!t.hasMarkup(r,o)&&function(e,t,n){let r=e.resolve(t)
,i=r.index()
;return r.parent.canReplaceWith(i,i+1,n)}(e.doc,e.mapping.slice(a).map(n),r)){let i=null
;if(r.schema.linebreakReplacement){let e=r.whitespace==`pre`
,t=!!r.contentMatch.matchType(r.schema.linebreakReplacement)
;e&&!t?i=!1:!e&&t&&(i=!0)
}i===!1&&Sr(e,t,n,a),dr(e,e.mapping.slice(a).map(n,1),r,void 0,i===null);
let s=e.mapping.slice(a)
,c=s.map(n,1)
,l=s.map(n+t.nodeSize,1)
;return e.step(new C(c,l,c+1,l-1,new _(d.from(r.create(o,null,t.marks)),0,0),1,!0)),i===!0&&xr(e,t,n,a),!1}})
}
function xr(e,t,n,r){t.forEach((i,a)=>{if(i.isText){let o
,s=/[\r\n]/g
;for(;o=s.exec(i.text);){let i=e.mapping.slice(r).map(n+1+a+o.index)
;e.replaceWith(i,i+1,t.type.schema.linebreakReplacement.create())
}}})
}
function Sr(e,t,n,r){t.forEach((i,a)=>{if(i.type==i.type.schema.linebreakReplacement){let i=e.mapping.slice(r).map(n+1+a)
;e.replaceWith(i,i+1,t.type.schema.text(`
`))
}})
}
function Cr(e,t,n,r,i){let a=e.doc.nodeAt(t)
;if(!a)throw RangeError(`No node at given position`);n||=a.type;
let o=n.create(r,null,i||a.marks)
;if(a.isLeaf)return e.replaceWith(t,t+a.nodeSize,o);if(!n.validContent(a.content))throw RangeError(`Invalid content for node type `+n.name);e.step(new C(t,t+a.nodeSize,t+1,t+a.nodeSize-1,new _(d.from(o),0,0),1,!0))
}
function wr(e,t,n=1,r){let i=e.resolve(t)
,a=i.depth-n
,o=r&&r[r.length-1]||i.parent
;if(a<0||i.parent.type.spec.isolating||!i.parent.canReplace(i.index(),i.parent.childCount)||!o.type.validContent(i.parent.content.cutByIndex(i.index(),i.parent.childCount)))return!1;for(let e=i.depth-1
,t=n-2
;e>a;e--,t--){let n=i.node(e)
,a=i.index(e)
;if(n.type.spec.isolating)return!1;let o=n.content.cutByIndex(a,n.childCount)
,s=r&&r[t+1]
;s&&(o=o.replaceChild(0,s.type.create(s.attrs)));
let c=r&&r[t]||n
;if(!n.canReplace(a+1,n.childCount)||!c.type.validContent(o))return!1}let s=i.indexAfter(a)
,c=r&&r[0]
;return i.node(a).canReplaceWith(s,s,c?c.type:i.node(a+1).type)}
function Tr(e,t,n=1,r){let i=e.doc.resolve(t)
,a=d.empty
,o=d.empty
;for(let e=i.depth
,t=i.depth-n
,s=n-1
;e>t;e--,s--){a=d.from(i.node(e).copy(a));
let t=r&&r[s]
;o=d.from(t?t.type.create(t.attrs,o):i.node(e).copy(o))
}e.step(new sr(t,t,new _(a.append(o),n,n),!0))
}
function Er(e,t){let n=e.resolve(t)
,r=n.index()
;return function(e,t){return!!(e&&t&&!e.isLeaf&&ei(e,t))}(n.nodeBefore,n.nodeAfter)&&n.parent.canReplace(r,r+1)}
function ei(e,t){t.content.size||e.type.compatibleContent(t.type);
let n=e.contentMatchAt(e.childCount)
,{linebreakReplacement:r}=e.type.schema
;for(let i=0
;i<t.childCount;i++){let a=t.child(i)
,o=a.type==r?e.type.schema.nodes.text:a.type
;if(!(n=n.matchType(o))||!e.type.allowsMarks(a.marks))return!1}return n.validEnd}
function ti(e,t,n){let r=null
,{linebreakReplacement:i}=e.doc.type.schema
,a=e.doc.resolve(t-n)
,o=a.node().type
;if(i&&o.inlineContent){let e=o.whitespace==`pre`
,t=!!o.contentMatch.matchType(i)
;e&&!t?r=!1:!e&&t&&(r=!0)
}let s=e.steps.length
;if(r===!1){let r=e.doc.resolve(t+n)
;Sr(e,r.node(),r.before(),s)
}o.inlineContent&&dr(e,t+n-1,o,a.node().contentMatchAt(a.index()),r==null);
let c=e.mapping.slice(s)
,l=c.map(t-n)
;if(e.step(new sr(l,c.map(t+n,-1),_.empty,!0)),r===!0){let t=e.doc.resolve(l)
;xr(e,t.node(),t.before(),e.steps.length)
}return e}
function ni(e,t,n){let r=e.resolve(t)
;if(r.parent.canReplaceWith(r.index(),r.index(),n))return t;if(r.parentOffset==0)for(let e=r.depth-1
;e>=0;e--){let t=r.index(e)
;if(r.node(e).canReplaceWith(t,t,n))return r.before(e+1);if(t>0)return null}if(r.parentOffset==r.parent.content.size)for(let e=r.depth-1
;e>=0;e--){let t=r.indexAfter(e)
;if(r.node(e).canReplaceWith(t,t,n))return r.after(e+1);if(t<r.node(e).childCount)return null}return null}
function ri(e,t,n){let r=e.resolve(t)
;if(!n.content.size)return t;let i=n.content
;for(let e=0
;e<n.openStart;e++)i=i.firstChild.content;
for(let e=1
;e<=(n.openStart==0&&n.size?2:1);e++)for(let t=r.depth
;t>=0;t--){let n=t==r.depth?0:r.pos<=(r.start(t+1)+r.end(t+1))/2?-1:1
;for(let a=0
;a<2;a++){if(a){if(!n)break;n=-n
}let o=r.index(t)+ +(n>0)
,s=r.node(t)
,c=!1
;if(e==1)c=s.canReplace(o,o,i);
else{let e=s.contentMatchAt(o).findWrapping(i.firstChild.type)
;c=e&&s.canReplaceWith(o,o,e[0])
}if(c)return n==0?r.pos:n<0?r.before(t+1):r.after(t+1)}}return null}
function ii(e,t,n=t,r=_.empty){if(t==n&&!r.size)return null;let i=e.resolve(t)
,a=e.resolve(n)
;return ai(i,a,r)?new sr(t,n,r):new oi(i,a,r).fit()}
function ai(e,t,n){return!n.openStart&&!n.openEnd&&e.start()==t.start()&&e.parent.canReplace(e.index(),t.index(),n.content)}
var oi=class{constructor(e,t,n){this.$from=e,this.$to=t,this.unplaced=n,this.frontier=[],this.placed=d.empty;
for(let t=0
;t<=e.depth;t++){let n=e.node(t)
;this.frontier.push({type:n.type,match:n.contentMatchAt(e.indexAfter(t))})
}for(let t=e.depth
;t>0;t--)this.placed=d.from(e.node(t).copy(this.placed))
}
get depth(){return this.frontier.length-1}
fit(){for(;this.unplaced.size;){let e=this.findFittable()
;e?this.placeNodes(e):this.openMore()||this.dropNode()
}let e=this.mustMoveInline()
,t=this.placed.size-this.depth-this.$from.depth
,n=this.$from
,r=this.close(e<0?this.$to:n.doc.resolve(e))
;if(!r)return null;let i=this.placed
,a=n.depth
,o=r.depth
;for(;a&&o&&i.childCount==1;)i=i.firstChild.content,a--,o--;
let s=new _(i,a,o)
;return e>-1?new C(n.pos,e,this.$to.pos,this.$to.end(),s,t):s.size||n.pos!=this.$to.pos?new sr(n.pos,r.pos,s):null}
findFittable(){let e=this.unplaced.openStart
;for(let t=this.unplaced.content
,n=0
,r=this.unplaced.openEnd
;n<e;n++){let i=t.firstChild
;if(t.childCount>1&&(r=0),i.type.spec.isolating&&r<=n){e=n;
break}t=i.content
}for(let t=1
;t<=2;t++)for(let n=t==1?e:this.unplaced.openStart
;n>=0;n--){let e
,r=null
;n?(r=li(this.unplaced.content,n-1).firstChild,e=r.content):e=this.unplaced.content;
let i=e.firstChild
;for(let e=this.depth
;e>=0;e--){let{type:a,match:o}=this.frontier[e]
,s
,c=null
;if(t==1&&(i?o.matchType(i.type)||(c=o.fillBefore(d.from(i),!1)):r&&a.compatibleContent(r.type)))return{sliceDepth:n,frontierDepth:e,parent:r,inject:c};if(t==2&&i&&(s=o.findWrapping(i.type)))return{sliceDepth:n,frontierDepth:e,parent:r,wrap:s};if(r&&o.matchType(r.type)||a.spec.isolating)break}}}
openMore(){let{content:e,openStart:t,openEnd:n}=this.unplaced
;return mi(e,-1)<=t?!1:(this.unplaced.size>1&&mi(e,1)>n&&n++,this.unplaced=new _(e,t+1,n),!0)}
dropNode(){let{content:e,openStart:t,openEnd:n}=this.unplaced
,r=li(e,t)
;if(r.childCount<=1&&t>0){let i=e.size-t<=t+r.size
;this.unplaced=new _(si(e,t-1,1),t-1,i?t-1:n)
}else this.unplaced=new _(si(e,t,1),t,n)
}
placeNodes({sliceDepth:e,frontierDepth:t,parent:n,inject:r,wrap:i}){for(;this.depth>t;)this.closeFrontierNode();
if(i)for(let e=0
;e<i.length;e++)this.openFrontierNode(i[e]);
let a=this.unplaced
,o=n?n.content:a.content
,s=a.openStart-e
,c=0
,l=[]
,{match:u,type:f}=this.frontier[t]
;if(r){for(let e=0
;e<r.childCount;e++)l.push(r.child(e));
u=u.matchFragment(r)
}let p=o.size+e-(a.content.size-a.openEnd)
;for(;c<o.childCount;){let e=o.child(c)
,t=u.matchType(e.type)
;if(!t)break;(++c>1||s==0||e.content.size)&&(u=t,l.push(ui(e.mark(f.allowedMarks(e.marks)),c==1?s:0,c==o.childCount?p:-1)))
}let m=c==o.childCount
;m||(p=-1),this.placed=ci(this.placed,t,d.from(l)),this.frontier[t].match=u,m&&p<0&&n&&n.type==this.frontier[this.depth].type&&this.frontier.length>1&&this.closeFrontierNode();
for(let e=0
,t=l[l.length-1]
;t&&e<p;e++)this.frontier.push({type:t.type,match:t.contentMatchAt(t.childCount)}),t=t.lastChild;
this.unplaced=m?e==0?_.empty:new _(si(a.content,e-1,1),e-1,p<0?a.openEnd:e-1):new _(si(a.content,e,c),e,a.openEnd)
}
mustMoveInline(){if(!this.$to.parent.isTextblock)return-1;let e=this.frontier[this.depth]
,t
;if(!e.type.isTextblock||!di(this.$to,this.$to.depth,e.type,e.match,!1)||this.$to.depth==this.depth&&(t=this.findCloseLevel(this.$to))&&t.depth==this.depth)return-1;let{depth:n}=this.$to
,r=this.$to.after(n)
;for(;n>1&&r==this.$to.end(--n);)++r;
return r}
findCloseLevel(e){e:for(let t=Math.min(this.depth,e.depth)
;t>=0;t--){let{match:n,type:r}=this.frontier[t]
,i=t<e.depth&&e.end(t+1)==e.pos+(e.depth-(t+1))
,a=di(e,t,r,n,i)
;if(a){for(let n=t-1
;n>=0;n--){let{match:t,type:r}=this.frontier[n]
,i=di(e,n,r,t,!0)
;if(!i||i.childCount)continue e}return{depth:t,fit:a,move:i?e.doc.resolve(e.after(t+1)):e}}}}
close(e){let t=this.findCloseLevel(e)
;if(!t)return null;for(;this.depth>t.depth;)this.closeFrontierNode();
t.fit.childCount&&(this.placed=ci(this.placed,t.depth,t.fit)),e=t.move;
for(let n=t.depth+1
;n<=e.depth;n++){let t=e.node(n)
,r=t.type.contentMatch.fillBefore(t.content,!0,e.index(n))
;this.openFrontierNode(t.type,t.attrs,r)
}return e}
openFrontierNode(e,t=null,n){let r=this.frontier[this.depth]
;r.match=r.match.matchType(e),this.placed=ci(this.placed,this.depth,d.from(e.create(t,n))),this.frontier.push({type:e,match:e.contentMatch})
}
closeFrontierNode(){let e=this.frontier.pop().match.fillBefore(d.empty,!0)
;e.childCount&&(this.placed=ci(this.placed,this.frontier.length,e))
}
}
;function si(e,t,n){return t==0?e.cutByIndex(n,e.childCount):e.replaceChild(0,e.firstChild.copy(si(e.firstChild.content,t-1,n)))}
function ci(e,t,n){return t==0?e.append(n):e.replaceChild(e.childCount-1,e.lastChild.copy(ci(e.lastChild.content,t-1,n)))}
function li(e,t){for(let n=0
;n<t;n++)e=e.firstChild.content;
return e}
function ui(e,t,n){if(t<=0)return e;let r=e.content
;return t>1&&(r=r.replaceChild(0,ui(r.firstChild,t-1,r.childCount==1?n-1:0))),t>0&&(r=e.type.contentMatch.fillBefore(r).append(r),n<=0&&(r=r.append(e.type.contentMatch.matchFragment(r).fillBefore(d.empty,!0)))),e.copy(r)}
function di(e,t,n,r,i){let a=e.node(t)
,o=i?e.indexAfter(t):e.index(t)
;if(o==a.childCount&&!n.compatibleContent(a.type))return null;let s=r.fillBefore(a.content,!0,o)
;return s&&!fi(n,a.content,o)?s:null}
function fi(e,t,n){for(let r=n
;r<t.childCount;r++)if(!e.allowsMarks(t.child(r).marks))return!0;return!1}
function pi(e){return e.spec.defining||e.spec.definingForContent}
function mi(e,t){for(let n=0
;;n++){let r=t<0?e.firstChild:e.lastChild
;if(!r||r.isAtom)return n;e=r.content
}}
function hi(e,t,n,r){if(!r.size)return e.deleteRange(t,n);let i=e.doc.resolve(t)
,a=e.doc.resolve(n)
;if(ai(i,a,r))return e.step(new sr(t,n,r));let o=yi(i,a)
;o[o.length-1]==0&&o.pop();
let s=-(i.depth+1)
;o.unshift(s);
for(let e=i.depth
,t=i.pos-1
;e>0;e--,t--){let n=i.node(e).type.spec
;if(n.defining||n.definingAsContext||n.isolating)break;o.indexOf(e)>-1?s=e:i.before(e)==t&&o.splice(1,0,-e)
}let c=o.indexOf(s)
,l=[]
,u=r.openStart
;for(let e=r.content
,t=0
;;t++){let n=e.firstChild
;if(l.push(n),t==r.openStart)break;e=n.content
}for(let e=u-1
;e>=0;e--){let t=l[e]
,n=pi(t.type)
;if(n&&!t.sameMarkup(i.node(Math.abs(s)-1)))u=e;
else if(n||!t.type.isTextblock)break}for(let t=r.openStart
;t>=0;t--){let s=(t+u+1)%(r.openStart+1)
,d=l[s]
;if(d)for(let t=0
;t<o.length;t++){let l=o[(t+c)%o.length]
,u=!0
;l<0&&(u=!1,l=-l);
let f=i.node(l-1)
,p=i.index(l-1)
;if(f.canReplaceWith(p,p,d.type,d.marks))return e.replace(i.before(l),u?a.after(l):n,new _(gi(r.content,0,r.openStart,s),s,r.openEnd))}}let d=e.steps.length
;for(let s=o.length-1
;s>=0&&(e.replace(t,n,r),!(e.steps.length>d));s--){let e=o[s]
;e<0||(t=i.before(e),n=a.after(e))
}}
function gi(e,t,n,r,i){if(t<n){let i=e.firstChild
;e=e.replaceChild(0,i.copy(gi(i.content,t+1,n,r,i)))
}if(t>r){let t=i.contentMatchAt(0)
,n=t.fillBefore(e).append(e)
;e=n.append(t.matchFragment(n).fillBefore(d.empty,!0))
}return e}
function _i(e,t,n,r){if(!r.isInline&&t==n&&e.doc.resolve(t).parent.content.size){let i=ni(e.doc,t,r.type)
;i!=null&&(t=n=i)
}e.replaceRange(t,n,new _(d.from(r),0,0))
}
function vi(e,t,n){let r=e.doc.resolve(t)
,i=e.doc.resolve(n)
;if(r.parent.isTextblock&&i.parent.isTextblock&&r.start()!=i.start()&&r.parentOffset==0&&i.parentOffset==0){let a=r.sharedDepth(n)
,o=!1
;for(let e=r.depth
;e>a;e--)r.node(e).type.spec.isolating&&(o=!0);
for(let e=i.depth
;e>a;e--)i.node(e).type.spec.isolating&&(o=!0);
if(!o){for(let e=r.depth
;e>0&&t==r.start(e);e--)t=r.before(e);
for(let e=i.depth
;e>0&&n==i.start(e);e--)n=i.before(e);
r=e.doc.resolve(t),i=e.doc.resolve(n)
}}let a=yi(r,i)
;for(let t=0
;t<a.length;t++){let n=a[t]
,o=t==a.length-1
;if(o&&n==0||r.node(n).type.contentMatch.validEnd)return e.delete(r.start(n),i.end(n));if(n>0&&(o||r.node(n-1).canReplace(r.index(n-1),i.indexAfter(n-1))))return e.delete(r.before(n),i.after(n))}for(let a=1
;a<=r.depth&&a<=i.depth;a++)if(t-r.start(a)==r.depth-a&&n>r.end(a)&&i.end(a)-n!=i.depth-a&&r.start(a-1)==i.start(a-1)&&r.node(a-1).canReplace(r.index(a-1),i.index(a-1)))return e.delete(r.before(a),n);e.delete(t,n)
}
function yi(e,t){let n=[]
,r=Math.min(e.depth,t.depth)
;for(let i=r
;i>=0;i--){let r=e.start(i)
;if(r<e.pos-(e.depth-i)||t.end(i)>t.pos+(t.depth-i)||e.node(i).type.spec.isolating||t.node(i).type.spec.isolating)break;(r==t.start(i)||i==e.depth&&i==t.depth&&e.parent.inlineContent&&t.parent.inlineContent&&i&&t.start(i-1)==r-1)&&n.push(i)
}return n}
var bi=class e extends x{constructor(e,t,n){super(),this.pos=e,this.attr=t,this.value=n
}
apply(e){let t=e.nodeAt(this.pos)
;if(!t)return S.fail(`No node at attribute step's position`);let n=Object.create(null)
;for(let e
 in t.attrs)n[e]=t.attrs[e];
n[this.attr]=this.value;
try{t=t.type.create(n,null,t.marks)
}catch(e){if(!(e instanceof pt))throw e;return S.fail(e.message)}return S.fromReplace(e,this.pos,this.pos+1,new _(d.from(t),0,+!t.isLeaf))}
touchedMap(){return new b([this.pos,1,1])}
invert(t){return new e(this.pos,this.attr,t.nodeAt(this.pos).attrs[this.attr])}
map(t){let n=t.mapResult(this.pos,1)
;return n.deletedAfter?null:new e(n.pos,this.attr,this.value)}
toJSON(){return{stepType:`attr`,pos:this.pos,attr:this.attr,value:this.value}}
static fromJSON(t,n){if(typeof n.pos!=`number`||typeof n.attr!=`string`)throw RangeError(`Invalid input for AttrStep.fromJSON`);return new e(n.pos,n.attr,n.value)}
}
;x.jsonID(`attr`,bi);
var xi=class e extends x{constructor(e,t){super(),this.attr=e,this.value=t
}
apply(e){let t=Object.create(null)
;for(let n
 in e.attrs)t[n]=e.attrs[n];
t[this.attr]=this.value;
try{e=e.type.create(t,e.content,e.marks)
}catch(e){if(!(e instanceof pt))throw e;return S.fail(e.message)}return S.ok(e)}
invert(t){return new e(this.attr,t.attrs[this.attr])}
map(e){return this}
toJSON(){return{stepType:`docAttr`,attr:this.attr,value:this.value}}
static fromJSON(t,n){if(typeof n.attr!=`string`)throw RangeError(`Invalid input for DocAttrStep.fromJSON`);return new e(n.attr,n.value)}
}
;x.jsonID(`docAttr`,xi);
var Si=class extends Error{}
;Si=function e(t){let n=Error.call(this,t)
;return n.__proto__=e.prototype,n},Si.prototype=Object.create(Error.prototype),Si.prototype.constructor=Si,Si.prototype.name=`TransformError`;
var Ci=class{constructor(e){this.doc=e,this.steps=[],this.docs=[],this.mapping=new Tn
}
get before(){return this.docs.length?this.docs[0]:this.doc}
step(e){let t=this.maybeStep(e)
;if(t.failed)throw new Si(t.failed);return this}
maybeStep(e){let t=e.apply(this.doc)
;return t.failed||this.addStep(e,t.doc),t}
get docChanged(){return this.steps.length>0}
changedRange(){let e=1e9
,t=-1e9
;for(let n=0
;n<this.mapping.maps.length;n++){let r=this.mapping.maps[n]
;n&&(e=r.map(e,1),t=r.map(t,-1)),r.forEach((n,r,i,a)=>{e=Math.min(e,i),t=Math.max(t,a)
})
}return e==1e9?null:{from:e,to:t}}
addStep(e,t){this.docs.push(this.doc),this.steps.push(e),this.mapping.appendMap(e.getMap()),this.doc=t
}
replace(e,t=e,n=_.empty){let r=ii(this.doc,e,t,n)
;return r&&this.step(r),this}
replaceWith(e,t,n){return this.replace(e,t,new _(d.from(n),0,0))}
delete(e,t){return this.replace(e,t,_.empty)}
insert(e,t){return this.replaceWith(e,e,t)}
replaceRange(e,t,n){return hi(this,e,t,n),this}
replaceRangeWith(e,t,n){return _i(this,e,t,n),this}
deleteRange(e,t){return vi(this,e,t),this}
lift(e,t){return mr(this,e,t),this}
join(e,t=1){return ti(this,e,t),this}
wrap(e,t){return yr(this,e,t),this}
setBlockType(e,t=e,n,r=null){return br(this,e,t,n,r),this}
setNodeMarkup(e,t,n=null,r){return Cr(this,e,t,n,r),this}
setNodeAttribute(e,t,n){return this.step(new bi(e,t,n)),this}
setDocAttribute(e,t){return this.step(new xi(e,t)),this}
addNodeMark(e,t){return this.step(new ar(e,t)),this}
removeNodeMark(e,t){let n=this.doc.nodeAt(e)
;if(!n)throw RangeError(`No node at position `+e);if(t instanceof h)t.isInSet(n.marks)&&this.step(new or(e,t));
else{let r=n.marks
,i
,a=[]
;for(;i=t.isInSet(r);)a.push(new or(e,i)),r=i.removeFromSet(r);
for(let e=a.length-1
;e>=0;e--)this.step(a[e])
}return this}
split(e,t=1,n){return Tr(this,e,t,n),this}
addMark(e,t,n){return lr(this,e,t,n),this}
removeMark(e,t,n){return ur(this,e,t,n),this}
clearIncompatible(e,t,n){return dr(this,e,t,n),this}
}
,wi=Object.create(null)
,w=class{constructor(e,t,n){this.$anchor=e,this.$head=t,this.ranges=n||[new Ti(e.min(t),e.max(t))]
}
get anchor(){return this.$anchor.pos}
get head(){return this.$head.pos}
get from(){return this.$from.pos}
get to(){return this.$to.pos}
get $from(){return this.ranges[0].$from}
get $to(){return this.ranges[0].$to}
get empty(){let e=this.ranges
;for(let t=0
;t<e.length;t++)if(e[t].$from.pos!=e[t].$to.pos)return!1;return!0}
content(){return this.$from.doc.slice(this.from,this.to,!0)}
replace(e,t=_.empty){let n=t.content.lastChild
,r=null
;for(let e=0
;e<t.openEnd;e++)r=n,n=n.lastChild;
let i=e.steps.length
,a=this.ranges
;for(let o=0
;o<a.length;o++){let{$from:s,$to:c}=a[o]
,l=e.mapping.slice(i)
;e.replaceRange(l.map(s.pos),l.map(c.pos),o?_.empty:t),o==0&&oa(e,i,(n?n.isInline:r&&r.isTextblock)?-1:1)
}}
replaceWith(e,t){let n=e.steps.length
,r=this.ranges
;for(let i=0
;i<r.length;i++){let{$from:a,$to:o}=r[i]
,s=e.mapping.slice(n)
,c=s.map(a.pos)
,l=s.map(o.pos)
;i?e.deleteRange(c,l):(e.replaceRangeWith(c,l,t),oa(e,n,t.isInline?-1:1))
}}
static findFrom(e,t,n=!1){let r=e.parent.inlineContent?new T(e):aa(e.node(0),e.parent,e.pos,e.index(),t,n)
;if(r)return r;for(let r=e.depth-1
;r>=0;r--){let i=t<0?aa(e.node(0),e.node(r),e.before(r+1),e.index(r),t,n):aa(e.node(0),e.node(r),e.after(r+1),e.index(r)+1,t,n)
;if(i)return i}return null}
static near(e,t=1){return this.findFrom(e,t)||this.findFrom(e,-t)||new ra(e.node(0))}
static atStart(e){return aa(e,e,0,0,1)||new ra(e)}
static atEnd(e){return aa(e,e,e.content.size,e.childCount,-1)||new ra(e)}
static fromJSON(e,t){if(!t||!t.type)throw RangeError(`Invalid input for Selection.fromJSON`);let n=wi[t.type]
;if(!n)throw RangeError(`No selection type ${t.type} defined`);return n.fromJSON(e,t)}
static jsonID(e,t){if(e in wi)throw RangeError(`Duplicate use of selection JSON ID `+e);return wi[e]=t,t.prototype.jsonID=e,t}
getBookmark(){return T.between(this.$anchor,this.$head).getBookmark()}
}
;w.prototype.visible=!0;
var Ti=class{constructor(e,t){this.$from=e,this.$to=t
}
}
,Ei=!1
;function ea(e){!Ei&&!e.parent.inlineContent&&(Ei=!0,console.warn(`TextSelection endpoint not pointing into a node with inline content (`+e.parent.type.name+`)`))
}
var T=class e extends w{constructor(e,t=e){ea(e),ea(t),super(e,t)
}
get $cursor(){return this.$anchor.pos==this.$head.pos?this.$head:null}
map(t,n){let r=t.resolve(n.map(this.head))
;if(!r.parent.inlineContent)return w.near(r);let i=t.resolve(n.map(this.anchor))
;return new e(i.parent.inlineContent?i:r,r)}
replace(e,t=_.empty){if(super.replace(e,t),t==_.empty){let t=this.$from.marksAcross(this.$to)
;t&&e.ensureMarks(t)
}}
eq(t){return t instanceof e&&t.anchor==this.anchor&&t.head==this.head}
getBookmark(){return new ta(this.anchor,this.head)}
toJSON(){return{type:`text`,anchor:this.anchor,head:this.head}}
static fromJSON(t,n){if(typeof n.anchor!=`number`||typeof n.head!=`number`)throw RangeError(`Invalid input for TextSelection.fromJSON`);return new e(t.resolve(n.anchor),t.resolve(n.head))}
static create(e,t,n=t){let r=e.resolve(t)
;return new this(r,n==t?r:e.resolve(n))}
static between(t,n,r){let i=t.pos-n.pos
;if((!r||i)&&(r=i>=0?1:-1),!n.parent.inlineContent){let e=w.findFrom(n,r,!0)||w.findFrom(n,-r,!0)
;if(e)n=e.$head;
else return w.near(n,r)}return t.parent.inlineContent||(i==0||(t=(w.findFrom(t,-r,!0)||w.findFrom(t,r,!0)).$anchor).pos<n.pos!=i<0)&&(t=n),new e(t,n)}
}
;w.jsonID(`text`,T);
var ta=class e{constructor(e,t){this.anchor=e,this.head=t
}
map(t){return new e(t.map(this.anchor),t.map(this.head))}
resolve(e){return T.between(e.resolve(this.anchor),e.resolve(this.head))}
}
,E=class e extends w{constructor(e){let t=e.nodeAfter
,n=e.node(0).resolve(e.pos+t.nodeSize)
;super(e,n),this.node=t
}
map(t,n){let{deleted:r,pos:i}=n.mapResult(this.anchor)
,a=t.resolve(i)
;return r?w.near(a):new e(a)}
content(){return new _(d.from(this.node),0,0)}
eq(t){return t instanceof e&&t.anchor==this.anchor}
toJSON(){return{type:`node`,anchor:this.anchor}}
getBookmark(){return new na(this.anchor)}
static fromJSON(t,n){if(typeof n.anchor!=`number`)throw RangeError(`Invalid input for NodeSelection.fromJSON`);return new e(t.resolve(n.anchor))}
static create(t,n){return new e(t.resolve(n))}
static isSelectable(e){return!e.isText&&e.type.spec.selectable!==!1}
}
;E.prototype.visible=!1,w.jsonID(`node`,E);
var na=class e{constructor(e){this.anchor=e
}
map(t){let{deleted:n,pos:r}=t.mapResult(this.anchor)
;return n?new ta(r,r):new e(r)}
resolve(e){let t=e.resolve(this.anchor)
,n=t.nodeAfter
;return n&&E.isSelectable(n)?new E(t):w.near(t)}
}
,ra=class e extends w{constructor(e){super(e.resolve(0),e.resolve(e.content.size))
}
replace(e,t=_.empty){if(t==_.empty){e.delete(0,e.doc.content.size);
let t=w.atStart(e.doc)
;t.eq(e.selection)||e.setSelection(t)
}else super.replace(e,t)
}
toJSON(){return{type:`all`}}
static fromJSON(t){return new e(t)}
map(t){return new e(t)}
eq(t){return t instanceof e}
getBookmark(){return ia}
}
;w.jsonID(`all`,ra);
var ia={map(){return this},resolve(e){return new ra(e)}}
;function aa(e,t,n,r,i,a=!1){if(t.inlineContent)return T.create(e,n);for(let o=r-(i>0?0:1)
;i>0?o<t.childCount:o>=0;o+=i){let r=t.child(o)
;if(!r.isAtom){let t=aa(e,r,n+i,i<0?r.childCount:0,i,a)
;if(t)return t}else if(!a&&E.isSelectable(r))return E.create(e,n-(i<0?r.nodeSize:0));n+=r.nodeSize*i
}return null}
function oa(e,t,n){let r=e.steps.length-1
;if(r<t)return;let i=e.steps[r]
;if(!(i instanceof sr||i instanceof C))return;let a=e.mapping.maps[r]
,o
;a.forEach((e,t,n,r)=>{o??=r
}),e.setSelection(w.near(e.doc.resolve(o),n))
}
var sa=1
,ca=2
,la=4
,ua=class extends Ci{constructor(e){super(e.doc),this.curSelectionFor=0,this.updated=0,this.meta=Object.create(null),this.time=Date.now(),this.curSelection=e.selection,this.storedMarks=e.storedMarks
}
get selection(){return this.curSelectionFor<this.steps.length&&(this.curSelection=this.curSelection.map(this.doc,this.mapping.slice(this.curSelectionFor)),this.curSelectionFor=this.steps.length),this.curSelection}
setSelection(e){if(e.$from.doc!=this.doc)throw RangeError(`Selection passed to setSelection must point at the current document`);return this.curSelection=e,this.curSelectionFor=this.steps.length,this.updated=(this.updated|sa)&-3,this.storedMarks=null,this}
get selectionSet(){return(this.updated&sa)>0}
setStoredMarks(e){return this.storedMarks=e,this.updated|=ca,this}
ensureMarks(e){return h.sameSet(this.storedMarks||this.selection.$from.marks(),e)||this.setStoredMarks(e),this}
addStoredMark(e){return this.ensureMarks(e.addToSet(this.storedMarks||this.selection.$head.marks()))}
removeStoredMark(e){return this.ensureMarks(e.removeFromSet(this.storedMarks||this.selection.$head.marks()))}
get storedMarksSet(){return(this.updated&ca)>0}
addStep(e,t){super.addStep(e,t),this.updated&=-3,this.storedMarks=null
}
setTime(e){return this.time=e,this}
replaceSelection(e){return this.selection.replace(this,e),this}
replaceSelectionWith(e,t=!0){let n=this.selection
;return t&&(e=e.mark(this.storedMarks||(n.empty?n.$from.marks():n.$from.marksAcross(n.$to)||h.none))),n.replaceWith(this,e),this}
deleteSelection(){return this.selection.replace(this),this}
insertText(e,t,n){let r=this.doc.type.schema
;if(t==null)return e?this.replaceSelectionWith(r.text(e),!0):this.deleteSelection();{if(n??=t,!e)return this.deleteRange(t,n);let i=this.storedMarks
;if(!i){let e=this.doc.resolve(t)
;i=n==t?e.marks():e.marksAcross(this.doc.resolve(n))
}return this.replaceRangeWith(t,n,r.text(e,i)),!this.selection.empty&&this.selection.to==t+e.length&&this.setSelection(w.near(this.selection.$to)),this}}
setMeta(e,t){return this.meta[typeof e==`string`?e:e.key]=t,this}
getMeta(e){return this.meta[typeof e==`string`?e:e.key]}
get isGeneric(){for(let e
 in this.meta)return!1;return!0}
scrollIntoView(){return this.updated|=la,this}
get scrolledIntoView(){return(this.updated&la)>0}
}
;function da(e,t){return!t||!e?e:e.bind(t)}
var fa=class{constructor(e,t,n){this.name=e,this.init=da(t.init,n),this.apply=da(t.apply,n)
}
}
,pa=[new fa(`doc`,{init(e){return e.doc||e.schema.topNodeType.createAndFill()},apply(e){return e.doc}}),new fa(`selection`,{init(e,t){return e.selection||w.atStart(t.doc)},apply(e){return e.selection}}),new fa(`storedMarks`,{init(e){return e.storedMarks||null},apply(e,t,n,r){return r.selection.$cursor?e.storedMarks:null}}),new fa(`scrollToSelection`,{init(){return 0},apply(e,t){return e.scrolledIntoView?t+1:t}})]
,ma=class{constructor(e,t){this.schema=e,this.plugins=[],this.pluginsByKey=Object.create(null),this.fields=pa.slice(),t&&t.forEach(e=>{if(this.pluginsByKey[e.key])throw RangeError(`Adding different instances of a keyed plugin (`+e.key+`)`);this.plugins.push(e),this.pluginsByKey[e.key]=e,e.spec.state&&this.fields.push(new fa(e.key,e.spec.state,e))
})
}
}
,ha=class e{constructor(e){this.config=e
}
get schema(){return this.config.schema}
get plugins(){return this.config.plugins}
apply(e){return this.applyTransaction(e).state}
filterTransaction(e,t=-1){for(let n=0
;n<this.config.plugins.length;n++)if(n!=t){let t=this.config.plugins[n]
;if(t.spec.filterTransaction&&!t.spec.filterTransaction.call(t,e,this))return!1}return!0}
applyTransaction(e){if(!this.filterTransaction(e))return{state:this,transactions:[]};let t=[e]
,n=this.applyInner(e)
,r=null
;for(;;){let i=!1
;for(let a=0
;a<this.config.plugins.length;a++){let o=this.config.plugins[a]
;if(o.spec.appendTransaction){let s=r?r[a].n:0
,c=r?r[a].state:this
,l=s<t.length&&o.spec.appendTransaction.call(o,s?t.slice(s):t,c,n)
;if(l&&n.filterTransaction(l,a)){if(l.setMeta(`appendedTransaction`,e),!r){r=[];
for(let e=0
;e<this.config.plugins.length;e++)r.push(e<a?{state:n,n:t.length}:{state:this,n:0})
}t.push(l),n=n.applyInner(l),i=!0
}r&&(r[a]={state:n,n:t.length})
}}if(!i)return{state:n,transactions:t}}}
applyInner(t){if(!t.before.eq(this.doc))throw RangeError(`Applying a mismatched transaction`);let n=new e(this.config)
,r=this.config.fields
;for(let e=0
;e<r.length;e++){let i=r[e]
;n[i.name]=i.apply(t,this[i.name],this,n)
}return n}
get tr(){return new ua(this)}
static create(t){let n=new ma(t.doc?t.doc.type.schema:t.schema,t.plugins)
,r=new e(n)
;for(let e=0
;e<n.fields.length;e++)r[n.fields[e].name]=n.fields[e].init(t,r);
return r}
reconfigure(t){let n=new ma(this.schema,t.plugins)
,r=n.fields
,i=new e(n)
;for(let e=0
;e<r.length;e++){let n=r[e].name
;i[n]=this.hasOwnProperty(n)?this[n]:r[e].init(t,i)
}return i}
toJSON(e){let t={doc:this.doc.toJSON(),selection:this.selection.toJSON()}
;if(this.storedMarks&&(t.storedMarks=this.storedMarks.map(e=>e.toJSON())),e&&typeof e==`object`)for(let n
 in e){if(n==`doc`||n==`selection`)throw RangeError("The JSON fields `doc` and `selection` are reserved");let r=e[n]
,i=r.spec.state
;i&&i.toJSON&&(t[n]=i.toJSON.call(r,this[r.key]))
}return t}
static fromJSON(t,n,r){if(!n)throw RangeError(`Invalid input for EditorState.fromJSON`);if(!t.schema)throw RangeError(`Required config field 'schema' missing`);let i=new ma(t.schema,t.plugins)
,a=new e(i)
;return i.fields.forEach(e=>{if(e.name==`doc`)a.doc=ge.fromJSON(t.schema,n.doc);
else if(e.name==`selection`)a.selection=w.fromJSON(a.doc,n.selection);
else if(e.name==`storedMarks`)n.storedMarks&&(a.storedMarks=n.storedMarks.map(t.schema.markFromJSON));
else{if(r)for(let i
 in r){let o=r[i]
,s=o.spec.state
;if(o.key==e.name&&s&&s.fromJSON&&Object.prototype.hasOwnProperty.call(n,i)){a[e.name]=s.fromJSON.call(o,t,n[i],a);
return}}a[e.name]=e.init(t,a)
}}),a}
}
;function ga(e,t,n){for(let r
 in e){let i=e[r]
;i instanceof Function?i=i.bind(t):r==`handleDOMEvents`&&(i=ga(i,t,{})),n[r]=i
}return n}
var _a=class{constructor(e){this.spec=e,this.props={},e.props&&ga(e.props,this,this.props),this.key=e.key?e.key.key:ya(`plugin`)
}
getState(e){return e[this.key]}
}
,va=Object.create(null)
;function ya(e){return e in va?e+`$`+ ++va[e]:(va[e]=0,e+`$`)}
var ba=class{constructor(e=`key`){this.key=ya(e)
}
get(e){return e.config.pluginsByKey[this.key]}
getState(e){return e[this.key]}
}
,xa=(e,t)=>!e.selection.empty&&(t&&t(e.tr.deleteSelection().scrollIntoView()),!0)
,Sa=(e,t,n)=>{let r=function(e,t){let{$cursor:n}=e.selection
;return!n||(t?!t.endOfTextblock(`backward`,e):n.parentOffset>0)?null:n}(e,n)
;if(!r)return!1;let i=Ta(r)
;if(!i){let n=r.blockRange()
,i=n&&pr(n)
;return i!=null&&(t&&t(e.tr.lift(n,i).scrollIntoView()),!0)}let a=i.nodeBefore
;if(uo(e,i,t,-1))return!0;if(r.parent.content.size==0&&(Ca(a,`end`)||E.isSelectable(a)))for(let n=r.depth
;;n--){let o=ii(e.doc,r.before(n),r.after(n),_.empty)
;if(o&&o.slice.size<o.to-o.from){if(t){let n=e.tr.step(o)
;n.setSelection(Ca(a,`end`)?w.findFrom(n.doc.resolve(n.mapping.map(i.pos,-1)),-1):E.create(n.doc,i.pos-a.nodeSize)),t(n.scrollIntoView())
}return!0}if(n==1||r.node(n-1).childCount>1)break}return a.isAtom&&i.depth==r.depth-1?(t&&t(e.tr.delete(i.pos-a.nodeSize,i.pos).scrollIntoView()),!0):!1}
;function Ca(e,t,n=!1){for(let r=e
;r;r=t==`start`?r.firstChild:r.lastChild){if(r.isTextblock)return!0;if(r.type.spec.isolating||n&&r.childCount!=1)return!1}return!1}
var wa=(e,t,n)=>{let{$head:r,empty:i}=e.selection
,a=r
;if(!i)return!1;if(r.parent.isTextblock){if(n?!n.endOfTextblock(`backward`,e):r.parentOffset>0)return!1;a=Ta(r)
}let o=a&&a.nodeBefore
;return!o||!E.isSelectable(o)?!1:(t&&t(e.tr.setSelection(E.create(e.doc,a.pos-o.nodeSize)).scrollIntoView()),!0)}
;function Ta(e){if(!e.parent.type.spec.isolating)for(let t=e.depth-1
;t>=0;t--){if(e.index(t)>0)return e.doc.resolve(e.before(t+1));if(e.node(t).type.spec.isolating)break}return null}
var Ea=(e,t,n)=>{let r=function(e,t){let{$cursor:n}=e.selection
;return!n||(t?!t.endOfTextblock(`forward`,e):n.parentOffset<n.parent.content.size)?null:n}(e,n)
;if(!r)return!1;let i=to(r)
;if(!i)return!1;let a=i.nodeAfter
;if(uo(e,i,t,1))return!0;if(r.parent.content.size==0&&(Ca(a,`start`)||E.isSelectable(a))){let n=ii(e.doc,r.before(),r.after(),_.empty)
;if(n&&n.slice.size<n.to-n.from){if(t){let r=e.tr.step(n)
;r.setSelection(Ca(a,`start`)?w.findFrom(r.doc.resolve(r.mapping.map(i.pos)),1):E.create(r.doc,r.mapping.map(i.pos))),t(r.scrollIntoView())
}return!0}}return a.isAtom&&i.depth==r.depth-1?(t&&t(e.tr.delete(i.pos,i.pos+a.nodeSize).scrollIntoView()),!0):!1}
,eo=(e,t,n)=>{let{$head:r,empty:i}=e.selection
,a=r
;if(!i)return!1;if(r.parent.isTextblock){if(n?!n.endOfTextblock(`forward`,e):r.parentOffset<r.parent.content.size)return!1;a=to(r)
}let o=a&&a.nodeAfter
;return!o||!E.isSelectable(o)?!1:(t&&t(e.tr.setSelection(E.create(e.doc,a.pos)).scrollIntoView()),!0)}
;function to(e){if(!e.parent.type.spec.isolating)for(let t=e.depth-1
;t>=0;t--){let n=e.node(t)
;if(e.index(t)+1<n.childCount)return e.doc.resolve(e.after(t+1));if(n.type.spec.isolating)break}return null}
var no=(e,t)=>{let{$head:n,$anchor:r}=e.selection
;return!n.parent.type.spec.code||!n.sameParent(r)?!1:(t&&t(e.tr.insertText(`
`).scrollIntoView()),!0)}
;function ro(e){for(let t=0
;t<e.edgeCount;t++){let{type:n}=e.edge(t)
;if(n.isTextblock&&!n.hasRequiredAttrs())return n}return null}
var io=(e,t)=>{let{$head:n,$anchor:r}=e.selection
;if(!n.parent.type.spec.code||!n.sameParent(r))return!1;let i=n.node(-1)
,a=n.indexAfter(-1)
,o=ro(i.contentMatchAt(a))
;if(!o||!i.canReplaceWith(a,a,o))return!1;if(t){let r=n.after()
,i=e.tr.replaceWith(r,r,o.createAndFill())
;i.setSelection(w.near(i.doc.resolve(r),1)),t(i.scrollIntoView())
}return!0}
,ao=(e,t)=>{let n=e.selection
,{$from:r,$to:i}=n
;if(n instanceof ra||r.parent.inlineContent||i.parent.inlineContent)return!1;let a=ro(i.parent.contentMatchAt(i.indexAfter()))
;if(!a||!a.isTextblock)return!1;if(t){let n=(!r.parentOffset&&i.index()<i.parent.childCount?r:i).pos
,o=e.tr.insert(n,a.createAndFill())
;o.setSelection(T.create(o.doc,n+1)),t(o.scrollIntoView())
}return!0}
,oo=(e,t)=>{let{$cursor:n}=e.selection
;if(!n||n.parent.content.size)return!1;if(n.depth>1&&n.after()!=n.end(-1)){let r=n.before()
;if(wr(e.doc,r))return t&&t(e.tr.split(r).scrollIntoView()),!0}let r=n.blockRange()
,i=r&&pr(r)
;return i!=null&&(t&&t(e.tr.lift(r,i).scrollIntoView()),!0)}
,so=(e,t)=>{if(e.selection instanceof E&&e.selection.node.isBlock){let{$from:n}=e.selection
;return!n.parentOffset||!wr(e.doc,n.pos)?!1:(t&&t(e.tr.split(n.pos).scrollIntoView()),!0)}if(!e.selection.$from.depth)return!1;let n=e.tr
;!e.selection.empty&&(e.selection instanceof T||e.selection instanceof ra)&&n.deleteSelection();
let{$from:r}=n.selection
,i=n.steps.length
,a=[]
,o
,s
,c=!1
,l=!1
;for(let e=r.depth
;;e--)if(r.node(e).isBlock){c=r.end(e)==r.pos+(r.depth-e),l=r.start(e)==r.pos-(r.depth-e),s=ro(r.node(e-1).contentMatchAt(r.indexAfter(e-1))),a.unshift(c&&s?{type:s}:null),o=e;
break}else{if(e==1)return!1;a.unshift(null)
}let u=r.pos
,d=wr(n.doc,u,a.length,a)
;if(!(d||=(a[0]=s?{type:s}:null,wr(n.doc,u,a.length,a))))return!1;if(n.split(u,a.length,a),!c&&l&&r.node(o).type!=s){let e=n.mapping.slice(i)
,t=e.map(r.before(o))
,a=n.doc.resolve(t)
;s&&r.node(o-1).canReplaceWith(a.index(),a.index()+1,s)&&n.setNodeMarkup(e.map(r.before(o)),s)
}return t&&t(n.scrollIntoView()),!0}
,co=(e,t)=>(t&&t(e.tr.setSelection(new ra(e.doc))),!0)
;function lo(e,t,n){let r=t.nodeBefore
,i=t.nodeAfter
,a=t.index()
;return!r||!i||!r.type.compatibleContent(i.type)?!1:!r.content.size&&t.parent.canReplace(a-1,a)?(n&&n(e.tr.delete(t.pos-r.nodeSize,t.pos).scrollIntoView()),!0):!t.parent.canReplace(a,a+1)||!(i.isTextblock||Er(e.doc,t.pos))?!1:(n&&n(e.tr.join(t.pos).scrollIntoView()),!0)}
function uo(e,t,n,r){let i=t.nodeBefore
,a=t.nodeAfter
,o
,s
,c=i.type.spec.isolating||a.type.spec.isolating
;if(!c&&lo(e,t,n))return!0;let l=!c&&t.parent.canReplace(t.index(),t.index()+1)
;if(l&&(o=(s=i.contentMatchAt(i.childCount)).findWrapping(a.type))&&s.matchType(o[0]||a.type).validEnd){if(n){let r=t.pos+a.nodeSize
,s=d.empty
;for(let e=o.length-1
;e>=0;e--)s=d.from(o[e].create(null,s));
s=d.from(i.copy(s));
let c=e.tr.step(new C(t.pos-1,r,t.pos,r,new _(s,1,0),o.length,!0))
,l=c.doc.resolve(r+2*o.length)
;l.nodeAfter&&l.nodeAfter.type==i.type&&Er(c.doc,l.pos)&&c.join(l.pos),n(c.scrollIntoView())
}return!0}let u=a.type.spec.isolating||r>0&&c?null:w.findFrom(t,1)
,f=u&&u.$from.blockRange(u.$to)
,p=f&&pr(f)
;if(p!=null&&p>=t.depth)return n&&n(e.tr.lift(f,p).scrollIntoView()),!0;if(l&&Ca(a,`start`,!0)&&Ca(i,`end`)){let r=i
,o=[]
;for(;o.push(r),!r.isTextblock;)r=r.lastChild;
let s=a
,c=1
;for(;!s.isTextblock;s=s.firstChild)c++;
if(r.canReplace(r.childCount,r.childCount,s.content)){if(n){let r=d.empty
;for(let e=o.length-1
;e>=0;e--)r=d.from(o[e].copy(r));
n(e.tr.step(new C(t.pos-o.length,t.pos+a.nodeSize,t.pos+c,t.pos+a.nodeSize-c,new _(r,o.length,0),0,!0)).scrollIntoView())
}return!0}}return!1}
function fo(e){return function(t,n){let r=t.selection
,i=e<0?r.$from:r.$to
,a=i.depth
;for(;i.node(a).isInline;){if(!a)return!1;a--
}return i.node(a).isTextblock?(n&&n(t.tr.setSelection(T.create(t.doc,e<0?i.start(a):i.end(a)))),!0):!1}}
var po=fo(-1)
,mo=fo(1)
;function ho(e,t,n,r){for(let i=0
;i<t.length;i++){let{$from:a,$to:o}=t[i]
,s=a.depth==0&&e.inlineContent&&e.type.allowsMarkType(n)
;if(e.nodesBetween(a.pos,o.pos,(e,t)=>{if(s||!r&&e.isAtom&&e.isInline&&t>=a.pos&&t+e.nodeSize<=o.pos)return!1;s=e.inlineContent&&e.type.allowsMarkType(n)
}),s)return!0}return!1}
function go(e){let t=[]
;for(let n=0
;n<e.length;n++){let{$from:r,$to:i}=e[n]
;r.doc.nodesBetween(r.pos,i.pos,(e,n)=>{if(e.isAtom&&e.content.size&&e.isInline&&n>=r.pos&&n+e.nodeSize<=i.pos)return n+1>r.pos&&t.push(new Ti(r,r.doc.resolve(n+1))),r=r.doc.resolve(n+1+e.content.size),!1}),r.pos<i.pos&&t.push(new Ti(r,i))
}return t}
function _o(e,t=null,n){let r=(n&&n.removeWhenPresent)!==!1
,i=(n&&n.enterInlineAtoms)!==!1
,a=!(n&&n.includeWhitespace)
;return function(n,o){let{empty:s,$cursor:c,ranges:l}=n.selection
;if(s&&!c||!ho(n.doc,l,e,i))return!1;if(o){if(c)e.isInSet(n.storedMarks||c.marks())?o(n.tr.removeStoredMark(e)):o(n.tr.addStoredMark(e.create(t)));
else{let s
,c=n.tr
;i||(l=go(l)),s=r?!l.some(t=>n.doc.rangeHasMark(t.$from.pos,t.$to.pos,e)):!l.every(t=>{let n=!1
;return c.doc.nodesBetween(t.$from.pos,t.$to.pos,(r,i,a)=>{if(n)return!1;n=!e.isInSet(r.marks)&&!!a&&a.type.allowsMarkType(e)&&!(r.isText&&/^\s*$/.test(r.textBetween(Math.max(0,t.$from.pos-i),Math.min(r.nodeSize,t.$to.pos-i))))
}),!n});
for(let n=0
;n<l.length;n++){let{$from:r,$to:i}=l[n]
;if(!s)c.removeMark(r.pos,i.pos,e);
else{let n=r.pos
,o=i.pos
,s=r.nodeAfter
,l=i.nodeBefore
,u=a&&s&&s.isText?/^\s*/.exec(s.text)[0].length:0
,d=a&&l&&l.isText?/\s*$/.exec(l.text)[0].length:0
;n+u<o&&(n+=u,o-=d),c.addMark(n,o,e.create(t))
}}o(c.scrollIntoView())
}}return!0}}
function vo(...e){return function(t,n,r){for(let i=0
;i<e.length;i++)if(e[i](t,n,r))return!0;return!1}}
var yo=vo(xa,Sa,wa)
,bo=vo(xa,Ea,eo)
,D={Enter:vo(no,ao,oo,so),"Mod-Enter":io,Backspace:yo,"Mod-Backspace":yo,"Shift-Backspace":yo,Delete:bo,"Mod-Delete":bo,"Mod-a":co}
,xo={"Ctrl-h":D.Backspace,"Alt-Backspace":D[`Mod-Backspace`],"Ctrl-d":D.Delete,"Ctrl-Alt-Backspace":D[`Mod-Delete`],"Alt-Delete":D[`Mod-Delete`],"Alt-d":D[`Mod-Delete`],"Ctrl-a":po,"Ctrl-e":mo}
;for(let e
 in D)xo[e]=D[e];
typeof navigator<`u`?/Mac|iP(hone|[oa]d)/.test(navigator.platform):typeof os<`u`&&os.platform&&os.platform();
var So=200
,O=function(){}
;O.prototype.append=function(e){return e.length?(e=O.from(e),!this.length&&e||e.length<So&&this.leafAppend(e)||this.length<So&&e.leafPrepend(this)||this.appendInner(e)):this},O.prototype.prepend=function(e){return e.length?O.from(e).append(this):this},O.prototype.appendInner=function(e){return new wo(this,e)},O.prototype.slice=function(e,t){return e===void 0&&(e=0),t===void 0&&(t=this.length),e>=t?O.empty:this.sliceInner(Math.max(0,e),Math.min(this.length,t))},O.prototype.get=function(e){if(!(e<0||e>=this.length))return this.getInner(e)},O.prototype.forEach=function(e,t,n){t===void 0&&(t=0),n===void 0&&(n=this.length),t<=n?this.forEachInner(e,t,n,0):this.forEachInvertedInner(e,t,n,0)
},O.prototype.map=function(e,t,n){t===void 0&&(t=0),n===void 0&&(n=this.length);
var r=[]
;return this.forEach(function(t,n){return r.push(e(t,n))},t,n),r},O.from=function(e){return e instanceof O?e:e&&e.length?new Co(e):O.empty};
var Co=function(e){function t(t){e.call(this),this.values=t
}
e&&(t.__proto__=e),t.prototype=Object.create(e&&e.prototype),t.prototype.constructor=t;
var n={length:{configurable:!0},depth:{configurable:!0}}
;return t.prototype.flatten=function(){return this.values},t.prototype.sliceInner=function(e,n){return e==0&&n==this.length?this:new t(this.values.slice(e,n))},t.prototype.getInner=function(e){return this.values[e]},t.prototype.forEachInner=function(e,t,n,r){for(var i=t
;i<n;i++)if(e(this.values[i],r+i)===!1)return!1},t.prototype.forEachInvertedInner=function(e,t,n,r){for(var i=t-1
;i>=n;i--)if(e(this.values[i],r+i)===!1)return!1},t.prototype.leafAppend=function(e){if(this.length+e.length<=So)return new t(this.values.concat(e.flatten()))},t.prototype.leafPrepend=function(e){if(this.length+e.length<=So)return new t(e.flatten().concat(this.values))},n.length.get=function(){return this.values.length},n.depth.get=function(){return 0},Object.defineProperties(t.prototype,n),t}(O)
;O.empty=new Co([]);
var wo=function(e){function t(t,n){e.call(this),this.left=t,this.right=n,this.length=t.length+n.length,this.depth=Math.max(t.depth,n.depth)+1
}
return e&&(t.__proto__=e),t.prototype=Object.create(e&&e.prototype),t.prototype.constructor=t,t.prototype.flatten=function(){return this.left.flatten().concat(this.right.flatten())},t.prototype.getInner=function(e){return e<this.left.length?this.left.get(e):this.right.get(e-this.left.length)},t.prototype.forEachInner=function(e,t,n,r){var i=this.left.length
;if(t<i&&this.left.forEachInner(e,t,Math.min(n,i),r)===!1||n>i&&this.right.forEachInner(e,Math.max(t-i,0),Math.min(this.length,n)-i,r+i)===!1)return!1},t.prototype.forEachInvertedInner=function(e,t,n,r){var i=this.left.length
;if(t>i&&this.right.forEachInvertedInner(e,t-i,Math.max(n,i)-i,r+i)===!1||n<i&&this.left.forEachInvertedInner(e,Math.min(t,i),n,r)===!1)return!1},t.prototype.sliceInner=function(e,t){if(e==0&&t==this.length)return this;var n=this.left.length
;return t<=n?this.left.slice(e,t):e>=n?this.right.slice(e-n,t-n):this.left.slice(e,n).append(this.right.slice(0,t-n))},t.prototype.leafAppend=function(e){var n=this.right.leafAppend(e)
;if(n)return new t(this.left,n)},t.prototype.leafPrepend=function(e){var n=this.left.leafPrepend(e)
;if(n)return new t(n,this.right)},t.prototype.appendInner=function(e){return this.left.depth>=Math.max(this.right.depth,e.depth)+1?new t(this.left,new t(this.right,e)):new t(this,e)},t}(O)
,To=500
,Eo=class e{constructor(e,t){this.items=e,this.eventCount=t
}
popEvent(t,n){if(this.eventCount==0)return null;let r=this.items.length
;for(;;r--)if(this.items.get(r-1).selection){--r;
break}let i
,a
;n&&(i=this.remapping(r,this.items.length),a=i.maps.length);
let o=t.tr
,s
,c
,l=[]
,u=[]
;return this.items.forEach((t,n)=>{if(!t.step)i||(i=this.remapping(r,n+1),a=i.maps.length),a--,u.push(t);
else{if(i){u.push(new ts(t.map));
let e=t.step.map(i.slice(a))
,n
;e&&o.maybeStep(e).doc&&(n=o.mapping.maps[o.mapping.maps.length-1],l.push(new ts(n,void 0,void 0,l.length+u.length))),a--,n&&i.appendMap(n,a)
}else o.maybeStep(t.step);
if(t.selection)return s=i?t.selection.map(i.slice(a)):t.selection,c=new e(this.items.slice(0,r).append(u.reverse().concat(l)),this.eventCount-1),!1}},this.items.length,0),{remaining:c,transform:o,selection:s}}
addTransform(t,n,r,i){let a=[]
,o=this.eventCount
,s=this.items
,c=!i&&s.length?s.get(s.length-1):null
;for(let e=0
;e<t.steps.length;e++){let r=t.steps[e].invert(t.docs[e])
,l=new ts(t.mapping.maps[e],r,n)
,u
;(u=c&&c.merge(l))&&(l=u,e?a.pop():s=s.slice(0,s.length-1)),a.push(l),n&&=(o++,void 0),i||(c=l)
}let l=o-r.depth
;return l>rs&&(s=es(s,l),o-=l),new e(s.append(a),o)}
remapping(e,t){let n=new Tn
;return this.items.forEach((t,r)=>{let i=t.mirrorOffset!=null&&r-t.mirrorOffset>=e?n.maps.length-t.mirrorOffset:void 0
;n.appendMap(t.map,i)
},e,t),n}
addMaps(t){return this.eventCount==0?this:new e(this.items.append(t.map(e=>new ts(e))),this.eventCount)}
rebased(t,n){if(!this.eventCount)return this;n=Math.min(this.items.length,n);
let r=[]
,i=this.items.length-n
,a=t.mapping
,o=t.steps.length
,s=this.eventCount
;this.items.forEach(e=>{e.selection&&s--
},i);
let c=n
;this.items.forEach(e=>{let n=a.getMirror(--c)
;if(n==null)return;o=Math.min(o,n);
let i=a.maps[n]
;if(e.step){let o=t.steps[n].invert(t.docs[n])
,l=e.selection&&e.selection.map(a.slice(c+1,n))
;l&&s++,r.push(new ts(i,o,l))
}else r.push(new ts(i))
},i);
let l=[]
;for(let e=n
;e<o;e++)l.push(new ts(a.maps[e]));
let u=this.items.slice(0,i).append(l).append(r)
,d=new e(u,s)
;return d.emptyItemCount()>To&&(d=d.compress(this.items.length-r.length)),d}
emptyItemCount(){let e=0
;return this.items.forEach(t=>{t.step||e++
}),e}
compress(t=this.items.length){let n=this.remapping(0,t)
,r=n.maps.length
,i=[]
,a=0
;return this.items.forEach((e,o)=>{if(o>=t)i.push(e),e.selection&&a++;
else if(e.step){let t=e.step.map(n.slice(r))
,o=t&&t.getMap()
;if(r--,o&&n.appendMap(o,r),t){let s=e.selection&&e.selection.map(n.slice(r))
;s&&a++;
let c=new ts(o.invert(),t,s)
,l
,u=i.length-1
;(l=i.length&&i[u].merge(c))?i[u]=l:i.push(c)
}}else e.map&&r--
},this.items.length,0),new e(O.from(i.reverse()),a)}
}
;Eo.empty=new Eo(O.empty,0);
function es(e,t){let n
;return e.forEach((e,r)=>{if(e.selection&&t--==0)return n=r,!1}),e.slice(n)}
var ts=class e{constructor(e,t,n,r){this.map=e,this.step=t,this.selection=n,this.mirrorOffset=r
}
merge(t){if(this.step&&t.step&&!t.selection){let n=t.step.merge(this.step)
;if(n)return new e(n.getMap().invert(),n,this.selection)}}
}
,ns=class{constructor(e,t,n,r,i,a){this.done=e,this.undone=t,this.prevRanges=n,this.prevTime=r,this.prevComposition=i,this.selectionMoved=a
}
}
,rs=20
;function is(e,t,n,r){let i=n.getMeta(hs)
,a
;if(i)return i.historyState;n.getMeta(gs)&&(e=new ns(e.done,e.undone,null,0,-1,e.selectionMoved));
let o=n.getMeta(`appendedTransaction`)
;if(n.steps.length==0)return e.selectionMoved||!n.selectionSet?e:new ns(e.done,e.undone,e.prevRanges,e.prevTime,e.prevComposition,!0);if(o&&o.getMeta(hs))return o.getMeta(hs).redo?new ns(e.done.addTransform(n,void 0,r,ps(t)),e.undone,ss(n.mapping.maps),e.prevTime,e.prevComposition,e.selectionMoved):new ns(e.done,e.undone.addTransform(n,void 0,r,ps(t)),null,e.prevTime,e.prevComposition,e.selectionMoved);if(n.getMeta(`addToHistory`)!==!1&&!(o&&o.getMeta(`addToHistory`)===!1)){let i=n.getMeta(`composition`)
,a=e.prevTime==0||!o&&e.prevComposition!=i&&(e.prevTime<(n.time||0)-r.newGroupDelay||!as(n,e.prevRanges))
,s=o?cs(e.prevRanges,n.mapping):ss(n.mapping.maps)
;return new ns(e.done.addTransform(n,a?t.selection.getBookmark():void 0,r,ps(t)),Eo.empty,s,n.time,i??e.prevComposition,!1)}return(a=n.getMeta(`rebased`))?new ns(e.done.rebased(n,a),e.undone.rebased(n,a),cs(e.prevRanges,n.mapping),e.prevTime,e.prevComposition,e.selectionMoved):new ns(e.done.addMaps(n.mapping.maps),e.undone.addMaps(n.mapping.maps),cs(e.prevRanges,n.mapping),e.prevTime,e.prevComposition,e.selectionMoved)}
function as(e,t){if(!t)return!1;if(!e.docChanged)return!0;let n=!1
;return e.mapping.maps[0].forEach((e,r)=>{for(let i=0
;i<t.length;i+=2)e<=t[i+1]&&r>=t[i]&&(n=!0)
}),n}
function ss(e){let t=[]
;for(let n=e.length-1
;n>=0&&t.length==0;n--)e[n].forEach((e,n,r,i)=>t.push(r,i));
return t}
function cs(e,t){if(!e)return null;let n=[]
;for(let r=0
;r<e.length;r+=2){let i=t.map(e[r],1)
,a=t.map(e[r+1],-1)
;i<=a&&n.push(i,a)
}return n}
function ls(e,t){for(let n=0
;n<t.steps.length;n++){let r=t.mapping.maps[n]
,i=-1
;if(r.forEach((e,t)=>i=t),i<0){let e=t.steps[n]
;(e instanceof tr||e instanceof nr)&&(i=e.to)
}if(i>-1)return w.near(e.doc.resolve(i))}return e.selection}
function us(e,t,n){let r=ps(t)
,i=hs.get(t).spec.config
,a=(n?e.undone:e.done).popEvent(t,r)
;if(!a)return null;let o=a.selection.resolve(a.transform.doc)
,s=(n?e.done:e.undone).addTransform(a.transform,(e.selectionMoved?ls(t,a.transform):t.selection).getBookmark(),i,r)
,c=new ns(n?s:a.remaining,n?a.remaining:s,null,0,-1,!0)
;return a.transform.setSelection(o).setMeta(hs,{redo:n,historyState:c})}
var ds=!1
,fs=null
;function ps(e){let t=e.plugins
;if(fs!=t){ds=!1,fs=t;
for(let e=0
;e<t.length;e++)if(t[e].spec.historyPreserveItems){ds=!0;
break}}return ds}
function ms(e){return e.setMeta(gs,!0)}
var hs=new ba(`history`)
,gs=new ba(`closeHistory`)
;function _s(e,t){return(n,r)=>{let i=hs.getState(n)
;if(!i||(e?i.undone:i.done).eventCount==0)return!1;if(r){let a=us(i,n,e)
;a&&r(t?a.scrollIntoView():a)
}return!0}}
var vs=_s(!1,!0)
,ys=_s(!0,!0)
,bs=class{constructor(e,t,n={}){this.match=e,this.match=e,this.handler=typeof t==`string`?xs(t):t,this.undoable=n.undoable!==!1,this.inCode=n.inCode||!1,this.inCodeMark=n.inCodeMark!==!1
}
}
;function xs(e){return function(t,n,r,i){let a=e
;if(n[1]){let e=n[0].lastIndexOf(n[1])
;a+=n[0].slice(e+n[1].length),r+=e;
let t=r-i
;t>0&&(a=n[0].slice(e-t,e)+a,r=i)
}return t.tr.insertText(a,r,i)}}
var Ss=500
;function Cs(e,t,n,r,i,a){if(e.composing)return!1;let o=e.state
,s=o.doc.resolve(t)
,c=e.state.selection
,l=s.parent.textBetween(Math.max(0,s.parentOffset-Ss),s.parentOffset,null,`￼`)+r
,u=t==c.from&&n==c.to&&e.state.storedMarks||(t==n?s.marks():s.marksAcross(o.doc.resolve(n))||[])
;for(let c=0
;c<i.length;c++){let d=i[c]
;if(!d.inCodeMark&&u.some(e=>e.type.spec.code))continue;if(s.parent.type.spec.code){if(!d.inCode)continue}else if(d.inCode===`only`)continue;let f=d.match.exec(l)
;if(!f||f[0].length<r.length)continue;let p=t-(f[0].length-r.length)
;if(!d.inCodeMark){let e=!1
;if(o.doc.nodesBetween(p,s.pos,t=>{t.isInline&&t.marks.some(e=>e.type.spec.code)&&(e=!0)
}),e)continue}let m=d.handler(o,f,p,n,r)
;if(m)return d.undoable&&m.setMeta(a,{transform:m,from:t,to:n,text:r}),e.dispatch(m),!0}return!1}
var ws=(e,t)=>{let n=e.plugins
;for(let r=0
;r<n.length;r++){let i=n[r]
,a
;if(i.spec.isInputRules&&(a=i.getState(e))){if(t){let n=e.tr
,r=a.transform
;for(let e=r.steps.length-1
;e>=0;e--)n.step(r.steps[e].invert(r.docs[e]));
if(a.text){let t=n.doc.resolve(a.from).marks()
;n.replaceWith(a.from,a.to,e.schema.text(a.text,t))
}else n.delete(a.from,a.to);
t(n)
}return!0}}return!1}
;new bs(/--$/,`—`,{inCodeMark:!1}),new bs(/\.\.\.$/,`…`,{inCodeMark:!1}),new bs(/(?:^|[\s\{\[\(\<'"\u2018\u201C])(")$/,`“`,{inCodeMark:!1}),new bs(/"$/,`”`,{inCodeMark:!1}),new bs(/(?:^|[\s\{\[\(\<'"\u2018\u201C])(')$/,`‘`,{inCodeMark:!1}),new bs(/'$/,`’`,{inCodeMark:!1});
function Ts(e,t,n,r){let i
,a
;return t instanceof dt?a=t:(i=t,a=t.nodeType,n=t.getAttrs,r=t.joinPredicate),new bs(e,(e,t,i,o)=>{let s=n instanceof Function?n(t):n
,c=e.tr.delete(i,o)
,l=c.doc.resolve(i).blockRange()
,u=l&&hr(l,a,s)
;if(!u)return null;c.wrap(l,u);
let d=c.doc.resolve(i-1).nodeBefore
;return d&&d.type==a&&Er(c.doc,i-1)&&(!r||r(t,d))&&c.join(i-1),c},i)}
for(var Es={8:`Backspace`,9:`Tab`,10:`Enter`,12:`NumLock`,13:`Enter`,16:`Shift`,17:`Control`,18:`Alt`,20:`CapsLock`,27:`Escape`,32:` `,33:`PageUp`,34:`PageDown`,35:`End`,36:`Home`,37:`ArrowLeft`,38:`ArrowUp`,39:`ArrowRight`,40:`ArrowDown`,44:`PrintScreen`,45:`Insert`,46:`Delete`,59:`;`,61:`=`,91:`Meta`,92:`Meta`,106:`*`,107:`+`,108:`,`,109:`-`,110:`.`,111:`/`,144:`NumLock`,145:`ScrollLock`,160:`Shift`,161:`Shift`,162:`Control`,163:`Control`,164:`Alt`,165:`Alt`,173:`-`,186:`;`,187:`=`,188:`,`,189:`-`,190:`.`,191:`/`,192:"`",219:`[`,220:`\\`,221:`]`,222:`'`}
,ec={48:`)`,49:`!`,50:`@`,51:`#`,52:`$`,53:`%`,54:`^`,55:`&`,56:`*`,57:`(`,59:`:`,61:`+`,173:`_`,186:`:`,187:`+`,188:`<`,189:`_`,190:`>`,191:`?`,192:`~`,219:`{`,220:`|`,221:`}`,222:`"`}
,tc=typeof navigator<`u`&&/Mac/.test(navigator.platform)
,nc=typeof navigator<`u`&&/MSIE \d|Trident\/(?:[7-9]|\d{2,})\..*rv:(\d+)/.exec(navigator.userAgent)
,k=0
;k<10;k++)Es[48+k]=Es[96+k]=String(k);
for(var k=1
;k<=24;k++)Es[k+111]=`F`+k;
for(var k=65
;k<=90;k++)Es[k]=String.fromCharCode(k+32),ec[k]=String.fromCharCode(k);
for(var rc
 in Es)ec.hasOwnProperty(rc)||(ec[rc]=Es[rc]);
function ic(e){var t=!(tc&&e.metaKey&&e.shiftKey&&!e.ctrlKey&&!e.altKey||nc&&e.shiftKey&&e.key&&e.key.length==1||e.key==`Unidentified`)&&e.key||(e.shiftKey?ec:Es)[e.keyCode]||e.key||`Unidentified`
;return t==`Esc`&&(t=`Escape`),t==`Del`&&(t=`Delete`),t==`Left`&&(t=`ArrowLeft`),t==`Up`&&(t=`ArrowUp`),t==`Right`&&(t=`ArrowRight`),t==`Down`&&(t=`ArrowDown`),t}
var ac=typeof navigator<`u`&&/Mac|iP(hone|[oa]d)/.test(navigator.platform)
,oc=typeof navigator<`u`&&/Win/.test(navigator.platform)
;function sc(e){let t=e.split(/-(?!$)/)
,n=t[t.length-1]
,r
,i
,a
,o
;n==`Space`&&(n=` `);
for(let e=0
;e<t.length-1;e++){let n=t[e]
;if(/^(cmd|meta|m)$/i.test(n))o=!0;
else if(/^a(lt)?$/i.test(n))r=!0;
else if(/^(c|ctrl|control)$/i.test(n))i=!0;
else if(/^s(hift)?$/i.test(n))a=!0;
else if(/^mod$/i.test(n))ac?o=!0:i=!0;
else throw Error(`Unrecognized modifier name: `+n)}return r&&(n=`Alt-`+n),i&&(n=`Ctrl-`+n),o&&(n=`Meta-`+n),a&&(n=`Shift-`+n),n}
function cc(e){let t=Object.create(null)
;for(let n
 in e)t[sc(n)]=e[n];
return t}
function lc(e,t,n=!0){return t.altKey&&(e=`Alt-`+e),t.ctrlKey&&(e=`Ctrl-`+e),t.metaKey&&(e=`Meta-`+e),n&&t.shiftKey&&(e=`Shift-`+e),e}
function uc(e){return new _a({props:{handleKeyDown:dc(e)}})}
function dc(e){let t=cc(e)
;return function(e,n){let r=ic(n)
,i
,a=t[lc(r,n)]
;if(a&&a(e.state,e.dispatch,e))return!0;if(r.length==1&&r!=` `){if(n.shiftKey){let i=t[lc(r,n,!1)]
;if(i&&i(e.state,e.dispatch,e))return!0}if((n.altKey||n.metaKey||n.ctrlKey)&&!(oc&&n.ctrlKey&&n.altKey)&&(i=Es[n.keyCode])&&i!=r){let r=t[lc(i,n)]
;if(r&&r(e.state,e.dispatch,e))return!0}}return!1}}
function fc(e,t=null){return function(n,r){let{$from:i,$to:a}=n.selection
,o=i.blockRange(a)
;if(!o)return!1;let s=r?n.tr:null
;return pc(s,o,e,t)?(r&&r(s.scrollIntoView()),!0):!1}}
function pc(e,t,n,r=null){let i=!1
,a=t
,o=t.$from.doc
;if(t.depth>=2&&t.$from.node(t.depth-1).type.compatibleContent(n)&&t.startIndex==0){if(t.$from.index(t.depth-1)==0)return!1;let e=o.resolve(t.start-2)
;a=new me(e,e,t.depth),t.endIndex<t.parent.childCount&&(t=new me(t.$from,o.resolve(t.$to.end(t.depth)),t.depth)),i=!0
}let s=hr(a,n,r,t)
;return s?(e&&mc(e,t,s,i,n),!0):!1}
function mc(e,t,n,r,i){let a=d.empty
;for(let e=n.length-1
;e>=0;e--)a=d.from(n[e].type.create(n[e].attrs,a));
e.step(new C(t.start-(r?2:0),t.end,t.start,t.end,new _(a,0,0),n.length,!0));
let o=0
;for(let e=0
;e<n.length;e++)n[e].type==i&&(o=e+1);
let s=n.length-o
,c=t.start+n.length-(r?2:0)
,l=t.parent
;for(let n=t.startIndex
,r=t.endIndex
,i=!0
;n<r;n++,i=!1)!i&&s&&wr(e.doc,c,s)&&(e.split(c,s),c+=2*s),c+=l.child(n).nodeSize;
return e}
function hc(e,t){return e instanceof dt?t==e:e.indexOf(t)>-1}
function gc(e){return function(t,n){let{$from:r,$to:i}=t.selection
,a=r.blockRange(i,t=>t.childCount>0&&hc(e,t.firstChild.type))
;return a?n?hc(e,r.node(a.depth-1).type)?_c(t,n,a):vc(t,n,a):!0:!1}}
function _c(e,t,n){let r=e.tr
,i=n.end
,a=n.$to.end(n.depth)
,o=n.parent.child(n.endIndex-1).type
;i<a&&(r.step(new C(i-1,a,i,a,new _(d.from(o.create(null,n.parent.copy())),1,0),1,!0)),n=new me(r.doc.resolve(n.$from.pos),r.doc.resolve(a),n.depth));
let s=pr(n)
;if(s==null)return!1;r.lift(n,s);
let c=r.doc.resolve(r.mapping.map(i,-1)-1)
;return Er(r.doc,c.pos)&&c.nodeBefore.type==c.nodeAfter.type&&r.join(c.pos),t(r.scrollIntoView()),!0}
function vc(e,t,n){let r=e.tr
,i=n.parent
;for(let e=n.end
,t=n.endIndex-1
,a=n.startIndex
;t>a;t--)e-=i.child(t).nodeSize,r.delete(e-1,e+1);
let a=r.doc.resolve(n.start)
,o=a.nodeAfter
;if(r.mapping.map(n.end)!=n.start+a.nodeAfter.nodeSize)return!1;let s=n.startIndex==0
,c=n.endIndex==i.childCount
,l=a.node(-1)
,u=a.index(-1)
;if(!l.canReplace(u+ +!s,u+1,o.content.append(c?d.empty:d.from(i))))return!1;let f=a.pos
,p=f+o.nodeSize
;return r.step(new C(f-+!!s,p+ +!!c,f+1,p-1,new _((s?d.empty:d.from(i.copy(d.empty))).append(c?d.empty:d.from(i.copy(d.empty))),+!s,+!c),+!s)),t(r.scrollIntoView()),!0}
var A=function(e){for(var t=0
;;t++)if(!(e=e.previousSibling))return t}
;function yc(e){let t=e.assignedSlot||e.parentNode
;return t&&t.nodeType==11?t.host:t}
var bc=null
;function j(e,t,n){let r=bc||=document.createRange()
;return r.setEnd(e,n??e.nodeValue.length),r.setStart(e,t||0),r}
function xc(){bc=null
}
function Sc(e,t,n,r){return n&&(wc(e,t,n,r,-1)||wc(e,t,n,r,1))}
var Cc=/^(img|br|input|textarea|hr)$/i
;function wc(e,t,n,r,i){for(;;){if(e==n&&t==r)return!0;if(t==(i<0?0:M(e))){let n=e.parentNode
;if(!n||!N(n)||N(e)&&nl(e)||Cc.test(e.nodeName)||e.contentEditable==`false`)return!1;t=A(e)+(i<0?0:1),e=n
}else if(N(e)){let n=e.childNodes[t+(i<0?-1:0)]
;if(N(n)&&n.contentEditable==`false`){if(n.pmViewDesc?.ignoreForSelection)t+=i;
else return!1}else if(N(n)&&nl(n)||Cc.test(n.nodeName))return!1;else e=n,t=i<0?M(e):0
}else return!1}}
function M(e){return e.nodeType==3?e.nodeValue.length:e.childNodes.length}
function N(e){return e.nodeType==1}
function P(e){return e.nodeType==3}
function Tc(e,t){return t?e.contains(N(t)?t:t.parentNode):!1}
function Ec(e,t){for(;;){if(P(e)&&t)return e;if(N(e)&&t>0){if(e.contentEditable==`false`)return null;e=e.childNodes[t-1],t=M(e)
}else if(e.parentNode&&!nl(e,!0))t=A(e),e=e.parentNode;
else return null}}
function el(e,t){for(;;){if(P(e)&&t<e.nodeValue.length)return e;if(N(e)&&t<e.childNodes.length){if(e.contentEditable==`false`)return null;e=e.childNodes[t],t=0
}else if(e.parentNode&&!nl(e,!0))t=A(e)+1,e=e.parentNode;
else return null}}
function tl(e,t,n){for(let r=t==0
,i=t==M(e)
;r||i;){if(e==n)return!0;let t=A(e)
;if(!(e=e.parentNode))return!1;r&&=t==0,i&&=t==M(e)-1
}return!1}
function nl(e,t=!1){let n
;for(let t=e
;t&&!(n=t.pmViewDesc);t=t.parentNode);return n&&n.node&&(!t||n.node.isBlock)&&(n.dom==e||n.contentDOM==e)}
function rl(e){return e.focusNode&&Sc(e.focusNode,e.focusOffset,e.anchorNode,e.anchorOffset)}
function il(e,t){e.collapse(t.anchorNode,t.anchorOffset),(t.focusNode!=t.anchorNode||t.focusOffset!=t.anchorOffset)&&e.extend(t.focusNode,t.focusOffset)
}
function al(e){let t=e.activeElement
;for(;t&&t.shadowRoot;)t=t.shadowRoot.activeElement;
return t}
function ol(e,t,n,r){if(e.caretPositionFromPoint)try{let i=e.caretPositionFromPoint(n,r,t.nodeType==11?{shadowRoots:[t]}:void 0)
;if(i)return{node:i.offsetNode,offset:Math.min(M(i.offsetNode),i.offset)}}catch{}if(e.caretRangeFromPoint){let t=e.caretRangeFromPoint(n,r)
;if(t)return{node:t.startContainer,offset:Math.min(M(t.startContainer),t.startOffset)}}}
function sl(e){let t=e.ownerDocument
,n=null
,r=null
;for(let i=e
;i&&!(i==t.body||n&&r);)if(N(i))!r&&i.scrollHeight>i.clientHeight&&/scroll|auto/.test(getComputedStyle(i).overflowY)&&(r=i),!n&&i.scrollWidth>i.clientWidth&&/scroll|auto/.test(getComputedStyle(i).overflowX)&&(n=i),i=i.assignedSlot||i.parentNode;
else if(i.nodeType==11)i=i.host;
else break;return{x:n,y:r}}
var F=typeof navigator<`u`?navigator:null
,cl=typeof document<`u`?document:null
,ll=F&&F.userAgent||``
,I=/gecko\/(\d+)/i.test(ll)&&!/edge?\//i.test(ll)
;I&&+(/Firefox\/(\d+)/.exec(ll)||[0,0])[1];
var ul=/Chrome\/(\d+)/.exec(ll)
,L=!!ul
,dl=ul?+ul[1]:0
,R=!!F&&/Apple Computer/.test(F.vendor)
,fl=R?Number((/ Version\/(\d+(\.\d+)?)/.exec(ll)||[0,0])[1]):0
,pl=R&&(/Mobile\/\w+/.test(ll)||!!F&&F.maxTouchPoints>2)
,z=pl||(F?/Mac/.test(F.platform):!1)
,ml=F?/Win/.test(F.platform):!1
,hl=/Android \d/.test(ll)
,gl=!!cl&&`webkitFontSmoothing`in cl.documentElement.style
,_l=gl?+(/\bAppleWebKit\/(\d+)/.exec(ll)||[0,0])[1]:0
;function vl(e){let t=e.defaultView&&e.defaultView.visualViewport
;return t?{left:0,right:t.width,top:0,bottom:t.height}:{left:0,right:e.documentElement.clientWidth,top:0,bottom:e.documentElement.clientHeight}}
function yl(e,t){return typeof e==`number`?e:e[t]}
function bl(e){let t=e.getBoundingClientRect()
,n=t.width/e.offsetWidth||1
,r=t.height/e.offsetHeight||1
;return{left:t.left,right:t.left+e.clientWidth*n,top:t.top,bottom:t.top+e.clientHeight*r}}
function xl(e,t,n){for(;;)if(n<0?t:t<M(e)){if(P(e))return B(j(e,t+(n<0?-1:0),t+ +(n>0)),-n);let r=e.childNodes[n<0?t-1:t]
;if(P(r))e=r,t=n<0?r.nodeValue.length:0;
else if(N(r))return B(r,-n);else return null}else if(nl(e,!0)||!e.parentNode)return null;else t=A(e)+(n<0?0:1),e=e.parentNode
}
function Sl(e,t,n){if(!fu(t)&&t.left==0)return;let r=e.someProp(`scrollThreshold`)||0
,i=e.someProp(`scrollMargin`)||5
,a=e.dom.ownerDocument
;for(let o=n||e.dom
;o;){if(!N(o)){o=yc(o);
continue}let e=o==a.body
,n=e?vl(a):bl(o)
,s=0
,c=0
;if(t.top<n.top+yl(r,`top`)?c=-(n.top-t.top+yl(i,`top`)):t.bottom>n.bottom-yl(r,`bottom`)&&(c=t.bottom-t.top>n.bottom-n.top?t.top+yl(i,`top`)-n.top:t.bottom-n.bottom+yl(i,`bottom`)),t.left<n.left+yl(r,`left`)?s=-(n.left-t.left+yl(i,`left`)):t.right>n.right-yl(r,`right`)&&(s=t.right-n.right+yl(i,`right`)),s||c){if(e)a.defaultView.scrollBy(s,c);
else{let e=o.scrollLeft
,n=o.scrollTop
;c&&(o.scrollTop+=c),s&&(o.scrollLeft+=s);
let r=o.scrollLeft-e
,i=o.scrollTop-n
;t={left:t.left-r,top:t.top-i,right:t.right-r,bottom:t.bottom-i}
}}let l=e?`fixed`:getComputedStyle(o).position
;if(/^(fixed|sticky)$/.test(l))break;o=l==`absolute`?o.offsetParent:yc(o)
}}
function Cl(e){let t=e.dom.getBoundingClientRect()
,n=Math.max(0,t.top)
,r
,i
;for(let a=(t.left+t.right)/2
,o=n+1
;o<Math.min(innerHeight,t.bottom);o+=5){let t=e.root.elementFromPoint(a,o)
;if(!t||t==e.dom||!e.dom.contains(t))continue;let s=t.getBoundingClientRect()
;if(s.top>=n-20){r=t,i=s.top;
break}}return{refDOM:r,refTop:i,stack:wl(e.dom)}}
function wl(e){let t=[]
,n=e.ownerDocument
;for(let r=e
;r&&(t.push({dom:r,top:r.scrollTop,left:r.scrollLeft}),e!=n);r=yc(r));return t}
function Tl({refDOM:e,refTop:t,stack:n}){let r=e?e.getBoundingClientRect().top:0
;El(n,r==0?0:r-t)
}
function El(e,t){for(let n=0
;n<e.length;n++){let{dom:r,top:i,left:a}=e[n]
;r.scrollTop!=i+t&&(r.scrollTop=i+t),r.scrollLeft!=a&&(r.scrollLeft=a)
}}
var eu=null
;function tu(e){if(e.setActive)return e.setActive();if(eu)return e.focus(eu);let t=wl(e)
;e.focus(eu==null?{get preventScroll(){return eu={preventScroll:!0},!0}}:void 0),eu||(eu=!1,El(t,0))
}
function nu(e,t){let n
,r=2e8
,i
,a=0
,o=t.top
,s=t.top
,c
;for(let l=e.firstChild
,u=0
;l;l=l.nextSibling,u++){let e
;if(N(l)&&l.contentEditable!==`false`)e=l.getClientRects(),!e.length&&getComputedStyle(l).display==`contents`&&(e=ru(l));
else if(P(l))e=j(l).getClientRects();
else continue;for(let d=0
;d<e.length;d++){let f=e[d]
;if(f.top<=o&&f.bottom>=s){o=Math.max(f.bottom,o),s=Math.min(f.top,s);
let e=f.left>t.left?f.left-t.left:f.right<t.left?t.left-f.right:0
;if(e<r){n=l,r=e,i=e&&P(n)?{left:f.right<t.left?f.right:f.left,top:t.top}:t,N(l)&&e&&(a=u+ +(t.left>=(f.left+f.right)/2));
continue}}else if(f.top>t.top&&(!c||c.rect.top<f.top-20)){let e=su(t.left,f)
;(!c||(!e==!c.dx?c.rect.top>f.top:!e))&&(c={node:l,rect:f,dx:e,index:u})
}!n&&(t.left>=f.right&&t.top>=f.top||t.left>=f.left&&t.top>=f.bottom)&&(a=u+1)
}}return!n&&c&&(n=c.node,i={left:Math.max(c.rect.left,Math.min(c.rect.right,t.left)),top:c.rect.top},a=c.index,r=c.dx),n&&P(n)?iu(n,i):!n||r?{node:e,offset:a}:nu(n,i)}
function ru(e){let t=[]
;for(let n=e.firstChild
;n;n=n.nextSibling){let e
;if(N(n)?(e=n.getClientRects(),e.length||(e=ru(n))):P(n)&&(e=j(n).getClientRects()),e)for(let n=0
;n<e.length;n++)t.push(e[n])
}return t}
function iu(e,t){let n=e.nodeValue.length
,r=document.createRange()
,i
;for(let a=0
;a<n;a++){r.setEnd(e,a+1),r.setStart(e,a);
let n=B(r,1)
;if(n.top!=n.bottom&&au(t,n)){i={node:e,offset:a+ +(t.left>=(n.left+n.right)/2)};
break}}return r.detach(),i||{node:e,offset:0}}
function au(e,t){return e.left>=t.left-1&&e.left<=t.right+1&&e.top>=t.top-1&&e.top<=t.bottom+1}
function ou(e,t,n){let r=e.docView.nearestDesc(t,!0)
,{node:i,offset:a}=nu(r?r.dom:e.dom,n)
,o=-1
;if(N(i)&&!i.firstChild){let e=i.getBoundingClientRect()
;o=e.left!=e.right&&n.left>(e.left+e.right)/2?1:-1
}return{pos:e.docView.posFromDOM(i,a,o),affinity:cu(i,a,n)}}
function su(e,t){return e<t.left?t.left-e:e>t.right?e-t.right:0}
function cu(e,t,n){let r=xl(e,t,-1)
,i=xl(e,t,1)
;return r?i?r.bottom<=i.top?n.top>(r.bottom+i.top)/2?1:-1:su(n.left,r)<su(n.left,i)?-1:1:-1:1}
function lu(e,t,n,r){let i=-1
,a=0
;for(let n=t
;n!=e.dom;){let t=e.docView.nearestDesc(n,!0)
,o
;if(!t)return null;if(N(t.dom)&&((o=t.dom.getBoundingClientRect()).width||o.height)){if(!t.contentDOM&&!t.node.isText&&r.left>=o.left&&r.left<=o.right&&r.top>=o.top&&r.top<=o.bottom){let e=t.node.isBlock?r.top<(o.top+o.bottom)/2:r.left<(o.left+o.right)/2
;return{pos:e?t.posBefore:t.posAfter,affinity:e?1:-1}}if(t.node.isBlock){if(t.parent&&(r.top<o.top||r.top>o.bottom))/^T(R|BODY|HEAD|FOOT)$/.test(t.dom.nodeName)||([i,a]=r.top<o.top?[t.posBefore,1]:[t.posAfter,-1]);
else break}}n=t.dom.parentNode
}return i>-1?{pos:i,affinity:a}:{pos:e.docView.posFromDOM(t,n,-1),affinity:cu(t,n,r)}}
function uu(e,t,n){let r=e.childNodes.length
;if(r&&n.top<n.bottom)for(let i=Math.max(0,Math.min(r-1,Math.floor(r*(t.top-n.top)/(n.bottom-n.top))-2))
,a=i
;;){let n=e.childNodes[a]
;if(N(n)){let e=n.getClientRects()
;for(let r=0
;r<e.length;r++){let i=e[r]
;if(au(t,i))return uu(n,t,i)}}if((a=(a+1)%r)==i)break}return e}
function du(e,t){let n=e.dom.ownerDocument
,r
,i=0
,a=ol(n,e.root,t.left,t.top)
;a&&({node:r,offset:i}=a);
let o=(e.root.elementFromPoint?e.root:n).elementFromPoint(t.left,t.top)
,s
,c=0
;if(!o||!e.dom.contains(o)){let n=e.dom.getBoundingClientRect()
;if(!au(t,n)||!(o=uu(e.dom,t,n)))return null}if(R&&fl<17)for(let e=o
;r&&e;e=yc(e))e.draggable&&(r=void 0);
if(o=function(e,t){let n=e.parentNode
;return n&&/^li$/i.test(n.nodeName)&&t.left<e.getBoundingClientRect().left?n:e}(o,t),r){if(I&&N(r)&&(i=Math.min(i,r.childNodes.length))<r.childNodes.length){let e=r.childNodes[i]
,n
;e.nodeName==`IMG`&&(n=e.getBoundingClientRect()).right<=t.left&&n.bottom>t.top&&i++
}let n
;if(gl&&i&&N(r)&&N(n=r.childNodes[i-1])&&n.contentEditable==`false`&&n.getBoundingClientRect().top>=t.top&&i--,r==e.dom&&i==r.childNodes.length-1&&N(r.lastChild)&&t.top>r.lastChild.getBoundingClientRect().bottom)s=e.state.doc.content.size;
else if(i==0||!N(r)||r.childNodes[i-1].nodeName!=`BR`){let n=lu(e,r,i,t)
;n&&({pos:s,affinity:c}=n)
}}s??({pos:s,affinity:c}=ou(e,o,t));
let l=e.docView.nearestDesc(o,!0)
;return{pos:s,inside:l?l.posAtStart-l.border:-1,affinity:c}}
function fu(e){return e.top<e.bottom||e.left<e.right}
function B(e,t){let n=e.getClientRects()
;if(n.length){let e=n[t<0?0:n.length-1]
;if(fu(e))return e}return Array.prototype.find.call(n,fu)||e.getBoundingClientRect()}
var pu=/[\u0590-\u05f4\u0600-\u06ff\u0700-\u08ac]/
;function mu(e,t,n){let{node:r,offset:i,atom:a}=e.docView.domFromPos(t,n<0?-1:1)
,o=gl||I
;if(P(r)){if(o&&(pu.test(r.nodeValue)||(n<0?!i:i==r.nodeValue.length))){let e=B(j(r,i,i),n)
;if(I&&i&&/\s/.test(r.nodeValue[i-1])&&i<r.nodeValue.length){let t=B(j(r,i-1,i-1),-1)
;if(t.top==e.top){let n=B(j(r,i,i+1),-1)
;if(n.top!=e.top)return hu(n,n.left<t.left)}}return e}{let e=i
,t=i
,a=n<0?1:-1
;return n<0&&!i?(t++,a=-1):n>=0&&i==r.nodeValue.length?(e--,a=1):n<0?e--:t++,hu(B(j(r,e,t),a),a<0)}}if(!e.state.doc.resolve(t-(a||0)).parent.inlineContent){if(a==null&&i&&(n<0||i==M(r))){let e=r.childNodes[i-1]
;if(N(e))return gu(e.getBoundingClientRect(),!1)}if(a==null&&i<M(r)){let e=r.childNodes[i]
;if(N(e))return gu(e.getBoundingClientRect(),!0)}return gu(r.getBoundingClientRect(),n>=0)}if(a==null&&i&&(n<0||i==M(r))){let e=r.childNodes[i-1]
,t=P(e)?j(e,M(e)-+!o):N(e)&&(e.nodeName!=`BR`||!e.nextSibling)?e:null
;if(t)return hu(B(t,1),!1)}if(a==null&&i<M(r)){let e=r.childNodes[i]
;for(;e.pmViewDesc&&e.pmViewDesc.ignoreForCoords;)e=e.nextSibling;
let t=e?P(e)?j(e,0,+!o):N(e)?e:null:null
;if(t)return hu(B(t,-1),!0)}return hu(B(P(r)?j(r):r,-n),n>=0)}
function hu(e,t){if(e.width==0)return e;let n=t?e.left:e.right
;return{top:e.top,bottom:e.bottom,left:n,right:n}}
function gu(e,t){if(e.height==0)return e;let n=t?e.top:e.bottom
;return{top:n,bottom:n,left:e.left,right:e.right}}
function _u(e,t,n){let r=e.state
,i=e.root.activeElement
;r!=t&&e.updateState(t),i!=e.dom&&e.focus();
try{return n()}finally{r!=t&&e.updateState(r),i!=e.dom&&i&&i.focus()
}}
function vu(e,t,n){let r=t.selection
,i=n==`up`?r.$from:r.$to
;return _u(e,t,()=>{let{node:t}=e.docView.domFromPos(i.pos,n==`up`?-1:1)
;for(;;){let n=e.docView.nearestDesc(t,!0)
;if(!n)break;if(n.node.isBlock){t=n.contentDOM||n.dom;
break}t=n.dom.parentNode
}let r=mu(e,i.pos,1)
;for(let e=t.firstChild
;e;e=e.nextSibling){let t
;if(N(e))t=e.getClientRects();
else if(P(e))t=j(e,0,e.nodeValue.length).getClientRects();
else continue;for(let e=0
;e<t.length;e++){let i=t[e]
;if(i.bottom>i.top+1&&(n==`up`?r.top-i.top>(i.bottom-r.top)*2:i.bottom-r.bottom>(r.bottom-i.top)*2))return!1}}return!0})}
var yu=/[\u0590-\u08ac]/
;function bu(e,t,n){let{$head:r}=t.selection
;if(!r.parent.isTextblock)return!1;let i=r.parentOffset
,a=!i
,o=i==r.parent.content.size
,s=e.domSelection()
;return s?!yu.test(r.parent.textContent)||!s.modify?n==`left`||n==`backward`?a:o:_u(e,t,()=>{let t=e.domSel.readRange()
,i=s.caretBidiLevel
;s.modify(`move`,n,`character`);
let a=r.depth?e.docView.domAfterPos(r.before()):e.dom
,{focusNode:o,focusOffset:c}=e.domSel.readRange()
,l=o&&!Tc(a,o)||t.focusNode==o&&t.focusOffset==c
;return il(s,t),i!=null&&(s.caretBidiLevel=i),l}):r.pos==r.start()||r.pos==r.end()}
var xu=null
,Su=null
,Cu=!1
;function wu(e,t,n){return xu==t&&Su==n?Cu:(xu=t,Su=n,Cu=n==`up`||n==`down`?vu(e,t,n):bu(e,t,n))}
var Tu=class{constructor(e,t,n,r){this.parent=e,this.children=t,this.dom=n,this.contentDOM=r,this.damage=0,n.pmViewDesc=this
}
matchesWidget(e){return!1}
matchesMark(e){return!1}
matchesNode(e,t,n){return!1}
matchesHack(e){return!1}
parseRule(e){return null}
stopEvent(e){return!1}
get size(){let e=0
;for(let t=0
;t<this.children.length;t++)e+=this.children[t].size;
return e}
get border(){return 0}
destroy(){this.parent=void 0,this.dom.pmViewDesc==this&&(this.dom.pmViewDesc=void 0);
for(let e=0
;e<this.children.length;e++)this.children[e].destroy()
}
posBeforeChild(e){for(let t=0
,n=this.posAtStart
;;t++){let r=this.children[t]
;if(r==e)return n;n+=r.size
}}
get posBefore(){return this.parent.posBeforeChild(this)}
get posAtStart(){return this.parent?this.parent.posBeforeChild(this)+this.border:0}
get posAfter(){return this.posBefore+this.size}
get posAtEnd(){return this.posAtStart+this.size-2*this.border}
localPosFromDOM(e,t,n){if(this.contentDOM&&Tc(this.contentDOM,e)){if(n<0){let n
,r
;if(e==this.contentDOM)n=e.childNodes[t-1];
else{for(;e.parentNode!=this.contentDOM;)e=e.parentNode;
n=e.previousSibling
}for(;n&&!((r=n.pmViewDesc)&&r.parent==this);)n=n.previousSibling;
return n?this.posBeforeChild(r)+r.size:this.posAtStart}{let n
,r
;if(e==this.contentDOM)n=e.childNodes[t];
else{for(;e.parentNode!=this.contentDOM;)e=e.parentNode;
n=e.nextSibling
}for(;n&&!((r=n.pmViewDesc)&&r.parent==this);)n=n.nextSibling;
return n?this.posBeforeChild(r):this.posAtEnd}}let r
;if(e==this.dom&&this.contentDOM)r=t>A(this.contentDOM);
else if(this.contentDOM&&this.contentDOM!=this.dom&&this.dom.contains(this.contentDOM)){let n=e.compareDocumentPosition(this.contentDOM)
;r=n&16?t>Array.from(e.childNodes).findIndex(e=>e.contains(this.contentDOM)):!(n&4)
}else if(this.dom.firstChild){if(t==0)for(let t=e
;;t=t.parentNode){if(t==this.dom){r=!1;
break}if(t.previousSibling)break}if(r==null&&t==e.childNodes.length)for(let t=e
;;t=t.parentNode){if(t==this.dom){r=!0;
break}if(t.nextSibling)break}}return r??n>0?this.posAtEnd:this.posAtStart}
nearestDesc(e,t=!1){for(let n=!0
,r=e
;r;r=r.parentNode){let i=this.getDesc(r)
,a
;if(i&&(!t||i.node)){if(n&&(a=i.nodeDOM)&&!(N(a)?Tc(a,e):a==e))n=!1;
else return i}}}
getDesc(e){let t=e.pmViewDesc
;for(let e=t
;e;e=e.parent)if(e==this)return t}
posFromDOM(e,t,n){for(let r=e
;r;r=r.parentNode){let i=this.getDesc(r)
;if(i)return i.localPosFromDOM(e,t,n)}return-1}
descAt(e){for(let t=0
,n=0
;t<this.children.length;t++){let r=this.children[t]
,i=n+r.size
;if(n==e&&i!=n){for(;!r.border&&r.children.length;)for(let e=0
;e<r.children.length;e++){let t=r.children[e]
;if(t.size){r=t;
break}}return r}if(e<i)return r.descAt(e-n-r.border);n=i
}}
domFromPos(e,t){if(!this.contentDOM)return{node:this.dom,offset:0,atom:e+1};let n=0
,r=0
;for(let t=0
;n<this.children.length;n++){let i=this.children[n]
,a=t+i.size
;if(a>e){r=e-t;
break}t=a
}if(r)return this.children[n].domFromPos(r-this.children[n].border,t);for(;n>0;n--){let e=this.children[n-1]
;if(e.size||!(e instanceof ad||e instanceof Eu&&e.side>=0))break}if(t<=0){let e
,r=!0
;for(;(e=n?this.children[n-1]:null)&&e.dom.parentNode!=this.contentDOM;n--,r=!1);return e&&t&&r&&!e.border&&!e.domAtom?e.domFromPos(e.size,t):{node:this.contentDOM,offset:e?A(e.dom)+1:0}}{let e
,r=!0
;for(;(e=n<this.children.length?this.children[n]:null)&&e.dom.parentNode!=this.contentDOM;n++,r=!1);return e&&r&&!e.border&&!e.domAtom?e.domFromPos(0,t):{node:this.contentDOM,offset:e?A(e.dom):this.contentDOM.childNodes.length}}}
parseRange(e,t,n=0){if(this.children.length==0)return{node:this.contentDOM,from:e,to:t,fromOffset:0,toOffset:this.contentDOM.childNodes.length};let r=-1
,i=-1
;for(let a=n
,o=0
;;o++){let n=this.children[o]
,s=a+n.size
;if(r==-1&&e<=s){let i=a+n.border
;if(e>=i&&t<=s-n.border&&n.node&&n.contentDOM&&this.contentDOM.contains(n.contentDOM))return n.parseRange(e,t,i);e=a;
for(let t=o
;t>0;t--){let n=this.children[t-1]
;if(n.size&&n.dom.parentNode==this.contentDOM&&!n.emptyChildAt(1)){r=A(n.dom)+1;
break}e-=n.size
}r==-1&&(r=0)
}if(r>-1&&(s>t||o==this.children.length-1)){t=s;
for(let e=o+1
;e<this.children.length;e++){let n=this.children[e]
;if(n.size&&n.dom.parentNode==this.contentDOM&&!n.emptyChildAt(-1)){i=A(n.dom);
break}t+=n.size
}i==-1&&(i=this.contentDOM.childNodes.length);
break}a=s
}return{node:this.contentDOM,from:e,to:t,fromOffset:r,toOffset:i}}
emptyChildAt(e){if(this.border||!this.contentDOM||!this.children.length)return!1;let t=this.children[e<0?0:this.children.length-1]
;return t.size==0||t.emptyChildAt(e)}
domAfterPos(e){let{node:t,offset:n}=this.domFromPos(e,0)
;if(!N(t)||n==t.childNodes.length)throw RangeError(`No node after pos `+e);return t.childNodes[n]}
ignoreMutation(e){return!this.contentDOM&&e.type!=`selection`}
get contentLost(){return this.contentDOM&&this.contentDOM!=this.dom&&!this.dom.contains(this.contentDOM)}
markDamage(e){e&&(this.damage|=e,this.markParentDamage())
}
markParentDamage(){for(let e=this
;;){let{parent:t}=e
;if(!t||t.damage&1)break;t.damage|=1,e=t
}}
get domAtom(){return!1}
get ignoreForCoords(){return!1}
get ignoreForSelection(){return!1}
isText(e){return!1}
}
,Eu=class extends Tu{constructor(e,t,n,r){let i
,a=t.type.toDOM
;if(typeof a==`function`&&(a=a(n,()=>{if(!i)return r;if(i.parent)return i.parent.posBeforeChild(i)})),!t.type.spec.raw){let e=N(a)?a:document.createElement(`span`)
;e!=a&&(e.appendChild(a),a=e),e.hasAttribute(`contenteditable`)||(e.contentEditable=`false`),e.classList.add(`ProseMirror-widget`)
}super(e,[],a,null),this.widget=t,this.widget=t,i=this
}
matchesWidget(e){return!this.damage&&e.type.eq(this.widget.type)}
parseRule(){return{ignore:!0}}
stopEvent(e){let t=this.widget.spec.stopEvent
;return t?t(e):!1}
ignoreMutation(e){return e.type!=`selection`||this.widget.spec.ignoreSelection}
destroy(){this.widget.type.destroy(this.dom),super.destroy()
}
get domAtom(){return!0}
get ignoreForSelection(){return!!this.widget.type.spec.relaxedSide}
get side(){return this.widget.type.side}
}
,ed=class extends Tu{constructor(e,t,n,r){super(e,[],t,null),this.textDOM=n,this.text=r
}
get size(){return this.text.length}
localPosFromDOM(e,t){return e==this.textDOM?this.posAtStart+t:this.posAtStart+(t?this.size:0)}
domFromPos(e){return{node:this.textDOM,offset:e}}
ignoreMutation(e){return e.type===`characterData`&&e.target.nodeValue==e.oldValue}
}
,td=class e extends Tu{constructor(e,t,n,r,i){super(e,[],n,r),this.mark=t,this.spec=i
}
static create(t,n,r,i){let a=i.nodeViews[n.type.name]
,o=a&&a(n,i,r)
;return o&&o.dom||(o=cn.renderSpec(document,n.type.spec.toDOM(n,r),null,n.attrs)),new e(t,n,o.dom,o.contentDOM||o.dom,o)}
parseRule(){return this.damage&4||this.mark.type.spec.reparseInView?null:{mark:this.mark.type.name,attrs:this.mark.attrs,contentElement:this.contentDOM}}
matchesMark(e){return!(this.damage&4)&&this.mark.eq(e)}
markDamage(e){var t
;this.damage|=e,(t=this.parent)==null||t.markDamage(2)
}
slice(t,n,r){let i=e.create(this.parent,this.mark,!0,r)
,a=this.children
,o=this.size
;n<o&&(a=Sd(a,n,o,r)),t>0&&(a=Sd(a,0,t,r));
for(let e=0
;e<a.length;e++)a[e].parent=i;
return i.children=a,i}
ignoreMutation(e){return this.spec.ignoreMutation?this.spec.ignoreMutation(e):super.ignoreMutation(e)}
destroy(){this.spec.destroy&&this.spec.destroy(),super.destroy()
}
}
,nd=class e extends Tu{constructor(e,t,n,r,i,a,o){super(e,[],i,a),this.node=t,this.outerDeco=n,this.innerDeco=r,this.nodeDOM=o
}
static create(t,n,r,i,a,o){let s=a.nodeViews[n.type.name]
,c
,l=s&&s(n,a,()=>{if(!c)return o;if(c.parent)return c.parent.posBeforeChild(c)},r,i)
,u=l&&l.dom
,d=l&&l.contentDOM
;if(n.isText){if(!u)u=document.createTextNode(n.text);
else if(!P(u))throw RangeError(`Text must be rendered as a DOM text node`)}else if(!u){let e=cn.renderSpec(document,n.type.spec.toDOM(n),null,n.attrs)
;({dom:u,contentDOM:d}=e)
}!d&&!n.isText&&u.nodeName!=`BR`&&(u.hasAttribute(`contenteditable`)||(u.contentEditable=`false`),n.type.spec.draggable&&(u.draggable=!0));
let f=u
;return u=pd(u,r,n),l?c=new od(t,n,r,i,u,d||null,f,l):n.isText?new id(t,n,r,i,u,f):new e(t,n,r,i,u,d||null,f)}
parseRule(e){if(this.node.type.spec.reparseInView)return null;let t={node:this.node.type.name,attrs:this.node.attrs}
;if(this.node.type.whitespace==`pre`&&(t.preserveWhitespace=`full`),!this.contentDOM)t.getContent=()=>this.node.content;
else if(!this.contentLost)t.contentElement=this.contentDOM;
else{for(let e=this.children.length-1
;e>=0;e--){let n=this.children[e]
;if(this.dom.contains(n.dom.parentNode)){t.contentElement=n.dom.parentNode;
break}}if(!t.contentElement){let n=e&&e.find(t=>N(t)&&e.indexOf(t.parentNode)<0&&this.dom.contains(t))
;n?t.contentElement=n:t.getContent=()=>d.empty
}}return t}
matchesNode(e,t,n){return!this.damage&&e.eq(this.node)&&md(t,this.outerDeco)&&n.eq(this.innerDeco)}
get size(){return this.node.nodeSize}
get border(){return+!this.node.isLeaf}
updateChildren(e,t){let n=this.node.inlineContent
,r=t
,i=e.composing?this.localCompositionInfo(e,t):null
,a=i&&i.pos>-1?i:null
,o=i&&i.pos<0
,s=new gd(this,a&&a.node,e)
,c=this.node.inlineContent
,l=c&&this.node.isBlock
;yd(this.node,this.innerDeco,(t,i,a)=>{t.spec.marks?s.syncToMarks(t.spec.marks,n,e,i):t.type.side>=0&&!a&&s.syncToMarks(i==this.node.childCount?h.none:this.node.child(i).marks,n,e,i),s.placeWidget(t,e,r)
},(t,a,u,d)=>{s.syncToMarks(t.marks,n,e,d),l&&t.isAtom&&!t.isText&&s.addHackNode(`IMG`,s.top);
let f
;s.findNodeMatch(t,a,u,d)||o&&e.state.selection.from>r&&e.state.selection.to<r+t.nodeSize&&(f=s.findIndexWithChild(i.node))>-1&&s.updateNodeAt(t,a,u,f,e,r)||s.updateNextNode(t,a,u,e,d,r)||s.addNode(t,a,u,e,r),r+=t.nodeSize,c&&(l=t.isAtom&&!t.isText)
}),s.syncToMarks([],n,e,0),this.node.isTextblock&&s.addTextblockHacks(),s.destroyRest(),(s.changed||this.damage&2)&&(a&&this.protectLocalComposition(e,a),sd(this.contentDOM,this.children,e),pl&&bd(this.dom))
}
localCompositionInfo(e,t){let{from:n,to:r}=e.state.selection
;if(!(e.state.selection instanceof T)||n<t||r>t+this.node.content.size)return null;let i=e.input.compositionNode
;if(!i||!this.dom.contains(i.parentNode))return null;if(this.node.inlineContent){let e=i.nodeValue
,a=xd(this.node.content,e,n-t,r-t)
;return a<0?null:{node:i,pos:a,text:e}}return{node:i,pos:-1,text:``}}
protectLocalComposition(e,{node:t,pos:n,text:r}){if(this.getDesc(t))return;let i=t
;for(;i.parentNode!=this.contentDOM;i=i.parentNode){for(;i.previousSibling;)i.parentNode.removeChild(i.previousSibling);
for(;i.nextSibling;)i.parentNode.removeChild(i.nextSibling);
i.pmViewDesc&&(i.pmViewDesc=void 0)
}let a=new ed(this,i,t,r)
;e.input.compositionNodes.push(a),this.children=Sd(this.children,n,n+r.length,e,a)
}
update(e,t,n,r,i){return this.damage&4||!e.sameMarkup(this.node)?!1:(this.updateInner(e,t,n,r,i),!0)}
updateInner(e,t,n,r,i){this.updateOuterDeco(t),this.node=e,this.innerDeco=n,this.contentDOM&&this.updateChildren(r,i+1),this.damage=0
}
updateOuterDeco(e){if(md(e,this.outerDeco))return;let t=!N(this.nodeDOM)
,n=this.dom
;this.dom=dd(this.dom,this.nodeDOM,ud(this.outerDeco,this.node,t),ud(e,this.node,t)),this.dom!=n&&(n.pmViewDesc=void 0,this.dom.pmViewDesc=this),this.outerDeco=e
}
selectNode(){N(this.nodeDOM)&&(this.nodeDOM.classList.add(`ProseMirror-selectednode`),this.contentDOM||!this.node.type.spec.draggable)&&(this.nodeDOM.draggable=!0)
}
deselectNode(){N(this.nodeDOM)&&(this.nodeDOM.classList.remove(`ProseMirror-selectednode`),this.contentDOM||!this.node.type.spec.draggable)&&this.nodeDOM.removeAttribute(`draggable`)
}
get domAtom(){return this.node.isAtom}
}
;function rd(e,t,n,r,i,a){a?dd(r,r,ud(a,e,!1),ud(t,e,!1)):pd(r,t,e);
let o=new nd(void 0,e,t,n,r,r,r)
;return o.contentDOM&&o.updateChildren(i,0),o}
var id=class e extends nd{constructor(e,t,n,r,i,a){super(e,t,n,r,i,null,a)
}
parseRule(){let e=this.nodeDOM.parentNode
;for(;e&&e!=this.dom&&!e.pmIsDeco;)e=e.parentNode;
return{skip:e||!0}}
update(e,t,n,r){return this.damage&4||this.damage&&!this.inParent()||!e.sameMarkup(this.node)?!1:(this.updateOuterDeco(t),(this.damage&8||e.text!=this.node.text)&&e.text!=this.nodeDOM.nodeValue&&(this.nodeDOM.nodeValue=e.text,r.trackWrites==this.nodeDOM&&(r.trackWrites=null)),this.node=e,this.damage=0,!0)}
inParent(){let e=this.parent.contentDOM
;for(let t=this.nodeDOM
;t;t=t.parentNode)if(t==e)return!0;return!1}
domFromPos(e){return{node:this.nodeDOM,offset:e}}
localPosFromDOM(e,t,n){return e==this.nodeDOM?this.posAtStart+Math.min(t,this.node.text.length):super.localPosFromDOM(e,t,n)}
ignoreMutation(e){return!1}
slice(t,n,r){let i=this.node.cut(t,n)
,a=document.createTextNode(i.text)
;return new e(this.parent,i,this.outerDeco,this.innerDeco,a,a)}
get domAtom(){return!1}
isText(e){return this.node.text==e}
}
,ad=class extends Tu{parseRule(){return{ignore:!0}}
matchesHack(e){return!this.damage&&this.dom.nodeName==e}
get domAtom(){return!0}
get ignoreForCoords(){return this.dom.nodeName==`IMG`}
}
,od=class extends nd{constructor(e,t,n,r,i,a,o,s){super(e,t,n,r,i,a,o),this.spec=s
}
update(e,t,n,r,i){if(this.damage&4)return!1;if(this.spec.update&&(this.node.type==e.type||this.spec.multiType)){let a=this.spec.update(e,t,n)
;return a&&this.updateInner(e,t,n,r,i),a}return!this.contentDOM&&!e.isLeaf?!1:super.update(e,t,n,r,i)}
selectNode(){this.spec.selectNode?this.spec.selectNode():super.selectNode()
}
deselectNode(){this.spec.deselectNode?this.spec.deselectNode():super.deselectNode()
}
destroy(){this.spec.destroy&&this.spec.destroy(),super.destroy()
}
stopEvent(e){return this.spec.stopEvent?this.spec.stopEvent(e):!1}
ignoreMutation(e){return this.spec.ignoreMutation?this.spec.ignoreMutation(e):super.ignoreMutation(e)}
}
;function sd(e,t,n){let r=e.firstChild
,i=!1
;for(let a=0
;a<t.length;a++){let o=t[a]
,s=o.dom
;if(s.parentNode==e){for(;s!=r;)r=hd(r),i=!0;
r=r.nextSibling
}else i=!0,e.insertBefore(s,r);
if(o instanceof td){let t=r?r.previousSibling:e.lastChild
;sd(o.contentDOM,o.children,n),r=t?t.nextSibling:e.firstChild
}}for(;r;)r=hd(r),i=!0;
i&&n.trackWrites==e&&(n.trackWrites=null)
}
var cd=function(e){e&&(this.nodeName=e)
}
;cd.prototype=Object.create(null);
var ld=[new cd]
;function ud(e,t,n){if(e.length==0)return ld;let r=n?ld[0]:new cd
,i=[r]
;for(let a=0
;a<e.length;a++){let o=e[a].type.attrs
;if(o){o.nodeName&&i.push(r=new cd(o.nodeName));
for(let e
 in o){let a=o[e]
;a!=null&&(n&&i.length==1&&i.push(r=new cd(t.isInline?`span`:`div`)),e==`class`?r.class=(r.class?r.class+` `:``)+a:e==`style`?r.style=(r.style?r.style+`;`:``)+a:e!=`nodeName`&&(r[e]=a))
}}}return i}
function dd(e,t,n,r){if(n==ld&&r==ld)return t;let i=t
;for(let t=0
;t<r.length;t++){let a=r[t]
,o=n[t]
;if(t){let t
;o&&o.nodeName==a.nodeName&&i!=e&&(t=i.parentNode)&&t.nodeName.toLowerCase()==a.nodeName||(t=document.createElement(a.nodeName),t.pmIsDeco=!0,t.appendChild(i),o=ld[0]),i=t
}fd(i,o||ld[0],a)
}return i}
function fd(e,t,n){for(let r
 in t)r!=`class`&&r!=`style`&&r!=`nodeName`&&!(r in n)&&e.removeAttribute(r);
for(let r
 in n)r!=`class`&&r!=`style`&&r!=`nodeName`&&n[r]!=t[r]&&e.setAttribute(r,n[r]);
if(t.class!=n.class){let r=t.class?t.class.split(` `).filter(Boolean):[]
,i=n.class?n.class.split(` `).filter(Boolean):[]
;for(let t=0
;t<r.length;t++)i.indexOf(r[t])==-1&&e.classList.remove(r[t]);
for(let t=0
;t<i.length;t++)r.indexOf(i[t])==-1&&e.classList.add(i[t]);
e.classList.length==0&&e.removeAttribute(`class`)
}if(t.style!=n.style){if(t.style){let n=/\s*([\w\-\xa1-\uffff]+)\s*:(?:"(?:\\.|[^\\"])*"|'(?:\\.|[^\\'])*'|\(.*?\)|[^'"\(;])*/g
,r
;for(;r=n.exec(t.style);)e.style.removeProperty(r[1])
}n.style&&(e.style.cssText+=n.style)
}}
function pd(e,t,n){return dd(e,e,ld,ud(t,n,!N(e)))}
function md(e,t){if(e.length!=t.length)return!1;for(let n=0
;n<e.length;n++)if(!e[n].type.eq(t[n].type))return!1;return!0}
function hd(e){let t=e.nextSibling
;return e.parentNode.removeChild(e),t}
var gd=class{constructor(e,t,n){this.lock=t,this.view=n,this.index=0,this.stack=[],this.changed=!1,this.top=e,this.preMatch=_d(e.node.content,e)
}
destroyBetween(e,t){if(e!=t){for(let n=e
;n<t;n++)this.top.children[n].destroy();
this.top.children.splice(e,t-e),this.changed=!0
}}
destroyRest(){this.destroyBetween(this.index,this.top.children.length)
}
syncToMarks(e,t,n,r){let i=0
,a=this.stack.length>>1
,o=Math.min(a,e.length)
;for(;i<o&&(i==a-1?this.top:this.stack[i+1<<1]).matchesMark(e[i])&&e[i].type.spec.spanning!==!1;)i++;
for(;i<a;)this.destroyRest(),this.top.damage=0,this.index=this.stack.pop(),this.top=this.stack.pop(),a--;
for(;a<e.length;){this.stack.push(this.top,this.index+1);
let i=-1
,o=this.top.children.length
;r<this.preMatch.index&&(o=Math.min(this.index+3,o));
for(let t=this.index
;t<o;t++){let n=this.top.children[t]
;if(n.matchesMark(e[a])&&!this.isLocked(n.dom)){i=t;
break}}if(i<0&&this.index<this.top.children.length){let t=this.top.children[this.index]
;t instanceof td&&!(t.damage&4)&&t.mark.type==e[a].type&&t.spec.update&&!this.isLocked(t.dom)&&t.spec.update(e[a])&&(t.mark=e[a],i=this.index,this.changed=!0)
}if(i>-1)i>this.index&&(this.changed=!0,this.destroyBetween(this.index,i)),this.top=this.top.children[this.index];
else{let r=td.create(this.top,e[a],t,n)
;this.top.children.splice(this.index,0,r),this.top=r,this.changed=!0
}this.index=0,a++
}}
findNodeMatch(e,t,n,r){let i=-1
,a
;if(r>=this.preMatch.index&&(a=this.preMatch.matches[r-this.preMatch.index]).parent==this.top&&a.matchesNode(e,t,n))i=this.top.children.indexOf(a,this.index);
else for(let r=this.index
,a=Math.min(this.top.children.length,r+5)
;r<a;r++){let a=this.top.children[r]
;if(a.matchesNode(e,t,n)&&!this.preMatch.matched.has(a)){i=r;
break}}return i<0?!1:(this.destroyBetween(this.index,i),this.index++,!0)}
updateNodeAt(e,t,n,r,i,a){let o=this.top.children[r]
;return o.damage&4&&o.dom==o.contentDOM&&(o.damage=2),o.update(e,t,n,i,a)?(this.destroyBetween(this.index,r),this.index++,!0):!1}
findIndexWithChild(e){for(;;){let t=e.parentNode
;if(!t)return-1;if(t==this.top.contentDOM){let t=e.pmViewDesc
;if(t){for(let e=this.index
;e<this.top.children.length;e++)if(this.top.children[e]==t)return e}return-1}e=t
}}
updateNextNode(e,t,n,r,i,a){for(let o=this.index
;o<this.top.children.length;o++){let s=this.top.children[o]
;if(s instanceof nd){let c=this.preMatch.matched.get(s)
;if(c!=null&&c!=i)return!1;let l=s.dom
,u
,d=this.isLocked(l)&&!(e.isText&&s.node&&s.node.isText&&s.nodeDOM.nodeValue==e.text&&!(s.damage&4)&&md(t,s.outerDeco))
;if(!d&&s.update(e,t,n,r,a))return this.destroyBetween(this.index,o),s.dom!=l&&(this.changed=!0),this.index++,!0;if(!d&&(u=this.recreateWrapper(s,e,t,n,r,a)))return this.destroyBetween(this.index,o),this.top.children[this.index]=u,u.contentDOM&&(u.damage|=2,u.updateChildren(r,a+1),u.damage=0),this.changed=!0,this.index++,!0;break}}return!1}
recreateWrapper(e,t,n,r,i,a){if(e.damage&3||t.isAtom||!e.children.length||!e.node.content.eq(t.content)||!md(n,e.outerDeco)||!r.eq(e.innerDeco))return null;let o=nd.create(this.top,t,n,r,i,a)
;if(o.contentDOM){o.children=e.children,e.children=[];
for(let e
 of o.children)e.parent=o
}return e.destroy(),o}
addNode(e,t,n,r,i){let a=nd.create(this.top,e,t,n,r,i)
;a.contentDOM&&a.updateChildren(r,i+1),this.top.children.splice(this.index++,0,a),this.changed=!0
}
placeWidget(e,t,n){let r=this.index<this.top.children.length?this.top.children[this.index]:null
;if(r&&r.matchesWidget(e)&&(e==r.widget||!r.widget.type.toDOM.parentNode))this.index++;
else{let r=new Eu(this.top,e,t,n)
;this.top.children.splice(this.index++,0,r),this.changed=!0
}}
addTextblockHacks(){let e=this.top.children[this.index-1]
,t=this.top
;for(;e instanceof td;)t=e,e=t.children[t.children.length-1];
(!e||!(e instanceof id)||/\n$/.test(e.node.text)||this.view.requiresGeckoHackNode&&/\s$/.test(e.node.text))&&((R||L)&&e&&e.dom.contentEditable==`false`&&this.addHackNode(`IMG`,t),this.addHackNode(`BR`,this.top))
}
addHackNode(e,t){if(t==this.top&&this.index<t.children.length&&t.children[this.index].matchesHack(e))this.index++;
else{let n=document.createElement(e)
;e==`IMG`&&(n.className=`ProseMirror-separator`,n.alt=``),e==`BR`&&(n.className=`ProseMirror-trailingBreak`);
let r=new ad(this.top,[],n,null)
;t==this.top?t.children.splice(this.index++,0,r):t.children.push(r),this.changed=!0
}}
isLocked(e){return this.lock&&(e==this.lock||N(e)&&e.contains(this.lock.parentNode))}
}
;function _d(e,t){let n=t
,r=n.children.length
,i=[]
,a=e.childCount
,o=new Map
,s=[]
;e:for(;a>0;){let c
;for(;;)if(r){let e=n.children[r-1]
;if(e instanceof td)i.push(r-1),n=e,r=e.children.length;
else{c=e,r--;
break}}else if(n==t)break e;else r=i.pop(),n=n.parent;
let l=c.node
;if(l){if(l!=e.child(a-1))break;--a,o.set(c,a),s.push(c)
}}return{index:a,matched:o,matches:s.reverse()}}
function vd(e,t){return e.type.side-t.type.side}
function yd(e,t,n,r){let i=t.locals(e)
,a=0
;if(i.length==0){for(let n=0
;n<e.childCount;n++){let o=e.child(n)
;r(o,i,t.forChild(a,o),n),a+=o.nodeSize
}return}let o=0
,s=[]
,c=null
;for(let l=0
;;){let u
,d
,f
,p
;for(;o<i.length&&i[o].to==a;){let e=i[o++]
;e.widget&&(u?(d||=[u]).push(e):u=e)
}if(u){if(d){d.sort(vd);
for(let e=0
;e<d.length;e++)n(d[e],l,!!c)
}else n(u,l,!!c)
}if(c)p=-1,f=c,c=null;
else if(l<e.childCount)p=l,f=e.child(l++);
else break;for(let e=0
;e<s.length;e++)s[e].to<=a&&s.splice(e--,1);
for(;o<i.length&&i[o].from<=a&&i[o].to>a;)s.push(i[o++]);
let m=a+f.nodeSize
;if(f.isText){let e=m
;o<i.length&&i[o].from<e&&(e=i[o].from);
for(let t=0
;t<s.length;t++)s[t].to<e&&(e=s[t].to);
e<m&&(c=f.cut(e-a),f=f.cut(0,e-a),m=e,p=-1)
}else for(;o<i.length&&i[o].to<m;)o++;
let h=f.isInline&&!f.isLeaf?s.filter(e=>!e.inline):s.slice()
;r(f,h,t.forChild(a,f),p),a=m
}}
function bd(e){if(e.nodeName==`UL`||e.nodeName==`OL`){let t=e.style.cssText
;e.style.cssText=t+`; list-style: square !important`,window.getComputedStyle(e).listStyle,e.style.cssText=t
}}
function xd(e,t,n,r){for(let i=0
,a=0
;i<e.childCount&&a<=r;){let o=e.child(i++)
,s=a
;if(a+=o.nodeSize,!o.isText)continue;let c=o.text
;for(;i<e.childCount;){let t=e.child(i++)
;if(a+=t.nodeSize,!t.isText)break;c+=t.text
}if(a>=n){if(a>=r&&c.slice(r-t.length-s,r-s)==t)return r-t.length;let e=s<r?c.lastIndexOf(t,r-s-1):-1
;if(e>=0&&e+t.length+s>=n)return s+e;if(n==r&&c.length>=r+t.length-s&&c.slice(r-s,r-s+t.length)==t)return r}}return-1}
function Sd(e,t,n,r,i){let a=[]
;for(let o=0
,s=0
;o<e.length;o++){let c=e[o]
,l=s
,u=s+=c.size
;l>=n||u<=t?a.push(c):(l<t&&a.push(c.slice(0,t-l,r)),i&&=(a.push(i),void 0),u>n&&a.push(c.slice(n-l,c.size,r)))
}return a}
function Cd(e,t){let{$anchor:n,$head:r}=e.selection
,i=t>0?n.max(r):n.min(r)
,a=i.parent.inlineContent?i.depth?e.doc.resolve(t>0?i.after():i.before()):null:i
;return a&&w.findFrom(a,t)}
function wd(e,t){return e.dispatch(e.state.tr.setSelection(t).scrollIntoView()),!0}
function Td(e,t,n){let r=e.state.selection
;if(r instanceof T){if(n.indexOf(`s`)>-1){let{$head:n}=r
,i=n.textOffset?null:t<0?n.nodeBefore:n.nodeAfter
;if(!i||i.isText||!i.isLeaf)return!1;let a=e.state.doc.resolve(n.pos+i.nodeSize*(t<0?-1:1))
;return wd(e,new T(r.$anchor,a))}if(!r.empty)return!1;if(e.endOfTextblock(t>0?`forward`:`backward`)){let n=Cd(e.state,t)
;return n&&n instanceof E?wd(e,n):!1}if(!z||n.indexOf(`m`)<0){let n=r.$head
,i=n.textOffset?null:t<0?n.nodeBefore:n.nodeAfter
,a
;if(!i||i.isText)return!1;let o=t<0?n.pos-i.nodeSize:n.pos
;return i.isAtom||(a=e.docView.descAt(o))&&!a.contentDOM?E.isSelectable(i)?wd(e,new E(t<0?e.state.doc.resolve(n.pos-i.nodeSize):n)):wd(e,new T(e.state.doc.resolve(t<0?o:o+i.nodeSize))):!1}}else if(r instanceof E&&r.node.isInline)return wd(e,new T(t>0?r.$to:r.$from));else{let n=Cd(e.state,t)
;return n?wd(e,n):!1}}
function Ed(e,t){let n=e.pmViewDesc
;return n?n.size==0&&(t<0||e.nextSibling||e.nodeName!=`BR`):N(e)&&e.contentEditable==`false`}
function ef(e,t){return t<0?tf(e):nf(e)}
function tf(e){let t=e.domSel.readRange()
,n=t.focusNode
,r=t.focusOffset
;if(!n)return;let i
,a
,o=!1
;for(I&&N(n)&&r<M(n)&&Ed(n.childNodes[r],-1)&&(o=!0);;)if(r>0){if(!N(n))break;let e=n.childNodes[r-1]
;if(Ed(e,-1))i=n,a=--r;
else if(P(e))n=e,r=n.nodeValue.length;
else break}else if(rf(n))break;else{let t=n.previousSibling
;for(;t&&Ed(t,-1);)i=n.parentNode,a=A(t),t=t.previousSibling;
if(t)n=t,r=M(n);
else{if((n=n.parentNode)==e.dom)break;r=0
}}o?af(e,n,r):i&&af(e,i,a)
}
function nf(e){let t=e.domSel.readRange()
,n=t.focusNode
,r=t.focusOffset
;if(!n)return;let i=M(n)
,a
,o
;for(;;)if(r<i){if(!N(n))break;if(Ed(n.childNodes[r],1))a=n,o=++r;
else break}else if(rf(n))break;else{let t=n.nextSibling
;for(;t&&Ed(t,1);)a=t.parentNode,o=A(t)+1,t=t.nextSibling;
if(t)n=t,r=0,i=M(n);
else{if((n=n.parentNode)==e.dom)break;r=i=0
}}a&&af(e,a,o)
}
function rf(e){for(let t=e
;t;t=t.parentNode){let e=t.pmViewDesc
;if(e)return e.node?e.node.isBlock:!1}return!1}
function af(e,t,n){if(!P(t)){let e
,r
;(r=el(t,n))?(t=r,n=0):(e=Ec(t,n))&&(t=e,n=e.nodeValue.length)
}let r=e.domSelection()
,i=e.domSel.readRange()
;if(!r)return;rl(i)?r.collapse(t,n):r.extend&&(r.collapse(i.anchorNode,i.anchorOffset),r.extend(t,n)),e.domSel.ignore();
let{state:a}=e
;setTimeout(()=>{e.state==a&&e.domSel.sync()
},50)
}
function of(e,t){let n=e.state.doc.resolve(t)
;if(!(L||ml)&&n.parent.inlineContent){let r=e.coordsAtPos(t)
;if(t>n.start()){let n=e.coordsAtPos(t-1)
,i=(n.top+n.bottom)/2
;if(i>r.top&&i<r.bottom&&Math.abs(n.left-r.left)>1)return n.left<r.left?`ltr`:`rtl`}if(t<n.end()){let n=e.coordsAtPos(t+1)
,i=(n.top+n.bottom)/2
;if(i>r.top&&i<r.bottom&&Math.abs(n.left-r.left)>1)return n.left>r.left?`ltr`:`rtl`}}let r=e.dom
;for(let t=n.depth
;t>0;t--)if(n.node(t).isBlock){r=e.nodeDOM(n.before(t))||r;
break}return getComputedStyle(r).direction==`rtl`?`rtl`:`ltr`}
function sf(e,t,n){let r=e.state.selection
;if(r instanceof T&&!r.empty||n.indexOf(`s`)>-1||z&&n.indexOf(`m`)>-1)return!1;let{$from:i,$to:a}=r
;if(!i.parent.inlineContent||e.endOfTextblock(t<0?`up`:`down`)){let n=Cd(e.state,t)
;if(n&&n instanceof E)return wd(e,n)}if(!i.parent.inlineContent){let n=t<0?i:a
,o=r instanceof ra?w.near(n,t):w.findFrom(n,t)
;return o?wd(e,o):!1}return!1}
function cf(e,t){if(!(e.state.selection instanceof T))return!0;let{$head:n,$anchor:r,empty:i}=e.state.selection
;if(!n.sameParent(r))return!0;if(!i)return!1;if(e.endOfTextblock(t>0?`forward`:`backward`))return!0;let a=!n.textOffset&&(t<0?n.nodeBefore:n.nodeAfter)
;if(a&&!a.isText){let r=e.state.tr
;return t<0?r.delete(n.pos-a.nodeSize,n.pos):r.delete(n.pos,n.pos+a.nodeSize),e.dispatch(r),!0}return!1}
function lf(e,t,n){e.domObserver.stopped(()=>t.contentEditable=n)
}
function uf(e){if(!R||e.state.selection.$head.parentOffset>0)return!1;let{focusNode:t,focusOffset:n}=e.domSel.readRange()
;if(t&&N(t)&&n==0&&t.firstChild&&N(t.firstChild)&&t.firstChild.contentEditable==`false`){let n=t.firstChild
;lf(e,n,`true`),setTimeout(()=>lf(e,n,`false`),20)
}return!1}
function df(e,t){var n
;let r=t.keyCode
,i=(n=``,t.ctrlKey&&(n+=`c`),t.metaKey&&(n+=`m`),t.altKey&&(n+=`a`),t.shiftKey&&(n+=`s`),n)
;if(r==8||z&&r==72&&i==`c`)return cf(e,-1)||ef(e,-1);if(r==46&&!t.shiftKey||z&&r==68&&i==`c`)return cf(e,1)||ef(e,1);if(r==13||r==27)return!0;if(r==37&&!t.metaKey||z&&r==66&&i==`c`){let t=r==37?of(e,e.state.selection.from)==`ltr`?-1:1:-1
;return Td(e,t,i)||ef(e,t)}if(r==39&&!t.metaKey||z&&r==70&&i==`c`){let t=r==39?of(e,e.state.selection.from)==`ltr`?1:-1:1
;return Td(e,t,i)||ef(e,t)}return r==38||z&&r==80&&i==`c`?sf(e,-1,i)||ef(e,-1):r==40||z&&r==78&&i==`c`?uf(e)||sf(e,1,i)||ef(e,1):!(i!=(z?`m`:`c`)||r!=66&&r!=73&&r!=89&&r!=90)}
function ff(e,t){e.someProp(`transformCopied`,n=>{t=n(t,e)
});
let n=[]
,{content:r,openStart:i,openEnd:a}=t
;for(;i>1&&a>1&&r.childCount==1&&r.firstChild.childCount==1;){i--,a--;
let e=r.firstChild
;n.push(e.type.name,e.attrs==e.type.defaultAttrs?null:e.attrs),r=e.content
}let o=e.someProp(`clipboardSerializer`)||cn.fromSchema(e.state.schema)
,s=Sf()
,c=s.createElement(`div`)
;c.appendChild(o.serializeFragment(r,{document:s}));
let l=c.firstChild
,u
,d=0
;for(;l&&N(l)&&(u=xf[l.nodeName.toLowerCase()]);){for(let e=u.length-1
;e>=0;e--){let t=s.createElement(u[e])
;for(;c.firstChild;)t.appendChild(c.firstChild);
c.appendChild(t),d++
}l=c.firstChild
}return l&&N(l)&&l.setAttribute(`data-pm-slice`,`${i} ${a}${d?` -${d}`:``} ${JSON.stringify(n)}`),{dom:c,text:e.someProp(`clipboardTextSerializer`,n=>n(t,e))||t.content.textBetween(0,t.content.size,`

`),slice:t}}
function pf(e,t,n,r,i){let a=i.parent.type.spec.code
,o
,s
;if(!n&&!t)return null;let c=!!t&&(r||a||!n)
;if(c){if(e.someProp(`transformPastedText`,n=>{t=n(t,a||r,e)
}),a)return s=new _(d.from(e.state.schema.text(t.replace(/\r\n?/g,`
`))),0,0),e.someProp(`transformPasted`,t=>{s=t(s,e,!0)
}),s;let n=e.someProp(`clipboardTextParser`,n=>n(t,i,r,e))
;if(n)s=n;
else{let n=i.marks()
,{schema:r}=e.state
,a=cn.fromSchema(r)
;o=document.createElement(`div`),t.split(/(?:\r\n?|\n)+/).forEach(e=>{let t=o.appendChild(document.createElement(`p`))
;e&&t.appendChild(a.serializeNode(r.text(e,n)))
})
}}else e.someProp(`transformPastedHTML`,t=>{n=t(n,e)
}),o=Tf(n),gl&&Ef(o);
let l=o&&o.querySelector(`[data-pm-slice]`)
,u=l&&/^(\d+) (\d+)(?: -(\d+))? (.*)/.exec(l.getAttribute(`data-pm-slice`)||``)
;if(u&&u[3])for(let e=+u[3]
;e>0;e--){let e=o.firstChild
;for(;e&&!N(e);)e=e.nextSibling;
if(!e)break;o=e
}if(s||=(e.someProp(`clipboardParser`)||e.someProp(`domParser`)||bt.fromSchema(e.state.schema)).parseSlice(o,{preserveWhitespace:!!(c||u),context:i,ruleFromNode(e){return e.nodeName==`BR`&&!e.nextSibling&&e.parentNode&&!mf.test(e.parentNode.nodeName)?{ignore:!0}:null}}),u)s=ep(bf(s,+u[1],+u[2]),u[4]);
else if((s=_.maxOpen(hf(s.content,i),!0)).openStart||s.openEnd){let e=0
,t=0
;for(let t=s.content.firstChild
;e<s.openStart&&!t.type.spec.isolating;e++,t=t.firstChild);for(let e=s.content.lastChild
;t<s.openEnd&&!e.type.spec.isolating;t++,e=e.lastChild);s=bf(s,e,t)
}return e.someProp(`transformPasted`,t=>{s=t(s,e,r)
}),s}
var mf=/^(a|abbr|acronym|b|cite|code|del|em|i|ins|kbd|label|output|q|ruby|s|samp|span|strong|sub|sup|time|u|tt|var)$/i
;function hf(e,t){if(e.childCount<2)return e;for(let n=t.depth
;n>=0;n--){let r=t.node(n).contentMatchAt(t.index(n))
,i
,a=[]
;if(e.forEach(e=>{if(!a)return;let t=r.findWrapping(e.type)
,n
;if(!t)return a=null;if(n=a.length&&i.length&&_f(t,i,e,a[a.length-1],0))a[a.length-1]=n;
else{a.length&&(a[a.length-1]=vf(a[a.length-1],i.length));
let n=gf(e,t)
;a.push(n),r=r.matchType(n.type),i=t
}}),a)return d.from(a)}return e}
function gf(e,t,n=0){for(let r=t.length-1
;r>=n;r--)e=t[r].create(null,d.from(e));
return e}
function _f(e,t,n,r,i){if(i<e.length&&i<t.length&&e[i]==t[i]){let a=_f(e,t,n,r.lastChild,i+1)
;if(a)return r.copy(r.content.replaceChild(r.childCount-1,a));if(r.contentMatchAt(r.childCount).matchType(i==e.length-1?n.type:e[i+1]))return r.copy(r.content.append(d.from(gf(n,e,i+1))))}}
function vf(e,t){if(t==0)return e;let n=e.content.replaceChild(e.childCount-1,vf(e.lastChild,t-1))
,r=e.contentMatchAt(e.childCount).fillBefore(d.empty,!0)
;return e.copy(n.append(r))}
function yf(e,t,n,r,i,a){let o=t<0?e.firstChild:e.lastChild
,s=o.content
;return e.childCount>1&&(a=0),i<r-1&&(s=yf(s,t,n,r,i+1,a)),i>=n&&(s=t<0?o.contentMatchAt(0).fillBefore(s,a<=i).append(s):s.append(o.contentMatchAt(o.childCount).fillBefore(d.empty,!0))),e.replaceChild(t<0?0:e.childCount-1,o.copy(s))}
function bf(e,t,n){return t<e.openStart&&(e=new _(yf(e.content,-1,t,e.openStart,0,e.openEnd),t,e.openEnd)),n<e.openEnd&&(e=new _(yf(e.content,1,n,e.openEnd,0,0),e.openStart,n)),e}
var xf={thead:[`table`],tbody:[`table`],tfoot:[`table`],caption:[`table`],colgroup:[`table`],col:[`table`,`colgroup`],tr:[`table`,`tbody`],td:[`table`,`tbody`,`tr`],th:[`table`,`tbody`,`tr`]}
;function Sf(){return document.implementation.createHTMLDocument(`title`)}
var Cf=null
;function wf(e){let t=window.trustedTypes
;if(!t)return e;if(!Cf){if(Cf=t.defaultPolicy)try{return Cf.createHTML(e)}catch{}Cf=t.createPolicy(`ProseMirrorClipboard`,{createHTML:e=>e})
}return Cf.createHTML(e)}
function Tf(e){let t=/^(\s*<meta [^>]*>)*/.exec(e)
;t&&(e=e.slice(t[0].length));
let n=Sf()
,r=n.body
,i=/<([a-z][^>\s]+)/i.exec(e)
,a=i&&i[1].toLowerCase()
,o=a&&Object.prototype.hasOwnProperty.call(xf,a)&&xf[a]
;if(o&&(e=o.map(e=>`<`+e+`>`).join(``)+e+o.map(e=>`</`+e+`>`).reverse().join(``)),r.innerHTML=wf(e),o)for(let e=0
;e<o.length;e++)r=r.querySelector(o[e])||r;
for(let e=0
;e<n.styleSheets.length;e++){let t=n.styleSheets[e]
;for(let e=0
;e<t.rules.length;e++){let n=t.rules[e]
;if(n instanceof CSSStyleRule){let e=r.querySelectorAll(n.selectorText)
;for(let t=0
;t<e.length;t++)e[t].style.cssText+=n.style.cssText
}}}return r}
function Ef(e){let t=e.querySelectorAll(L?`span:not([class]):not([style])`:`span.Apple-converted-space`)
;for(let n=0
;n<t.length;n++){let r=t[n]
;r.childNodes.length==1&&r.textContent==`\xA0`&&r.parentNode&&r.parentNode.replaceChild(e.ownerDocument.createTextNode(` `),r)
}}
function ep(e,t){if(!e.size)return e;let n=e.content.firstChild.type.schema
,r
;try{r=JSON.parse(t)
}catch{return e}let{content:i,openStart:a,openEnd:o}=e
;for(let e=r.length-2
;e>=0;e-=2){let t=n.nodes[r[e]]
;if(!t||t.hasRequiredAttrs()||!t.createAndFill(null,i))break;try{i=d.from(t.create(r[e+1],i))
}catch{break}a++,o++
}return new _(i,a,o)}
var V=class e{constructor(e,t,n,r){this.anchorNode=e,this.anchorOffset=t,this.focusNode=n,this.focusOffset=r
}
static from(t){return t instanceof e?t:new e(t.anchorNode,t.anchorOffset,t.focusNode,t.focusOffset)}
eq(e){return e.anchorNode==this.anchorNode&&e.anchorOffset==this.anchorOffset&&e.focusNode==this.focusNode&&e.focusOffset==this.focusOffset}
}
;V.null=new V(null,0,null,0);
var tp=class{constructor(e){this.view=e,this.range=V.null,this.active=!1,this.synced=!1,this.suppress=!1,this.currentDocument=null,this.onSelectionChange=this.onSelectionChange.bind(this)
}
ensureListener(){let e=this.view.dom.ownerDocument
;e!=this.currentDocument&&(this.currentDocument&&this.currentDocument.removeEventListener(`selectionchange`,this.onSelectionChange),this.currentDocument=e,e.addEventListener(`selectionchange`,this.onSelectionChange))
}
destroy(){this.currentDocument&&=(this.currentDocument.removeEventListener(`selectionchange`,this.onSelectionChange),null),this.active=!1,this.range=V.null
}
suppressChanges(){this.suppress=!0,setTimeout(()=>this.suppress=!1,50)
}
onSelectionChange(){if(this.suppress&&this.view.hasFocus())return this.sync();this.read()&&this.view.domObserver.flush(!1)
}
readRange(){let{view:e}=this
,t=e.dom.isConnected!==!1&&e.domSelection()
;return t?R&&e.root.nodeType===11&&al(e.dom.ownerDocument)==e.dom?V.from(rp(e,t)||t):V.from(t):V.null}
read(){this.ensureListener();
let e=yp(this.view)
;return e?this.range.eq(e)&&this.active&&this.synced?!1:(this.active=!0,this.range=e,this.synced=!1,!0):(this.active=!1,this.range=V.null,!1)}
sync(e=!1){let{view:t}=this
;t.docView&&(this.ensureListener(),t.domObserver.stopped(()=>{gp(t,t.state.selection);
let n=t.state.selection
;if(t.input.mouseSelecting||op(t)){let{desc:r,start:i}=cp(t.docView,n.from,n.to,0)
;t.cursorWrapper?hp(t):r instanceof od&&r.spec.setSelection?r.spec.setSelection(n.anchor-i,n.head-i,t.root):sp(t,e,r,i),this.synced=this.active=!0
}n.visible==t.dom.classList.contains(`ProseMirror-hideselection`)&&(n.visible?t.dom.classList.remove(`ProseMirror-hideselection`):(t.dom.classList.add(`ProseMirror-hideselection`),mp(t))),this.range=this.readRange()
}))
}
ignore(e=this.readRange()){this.range=V.from(e),this.synced=!0
}
deactivate(){this.range=V.null,this.active=this.synced=!1
}
}
;function np(e,t){if(!t.getComposedRanges)return null;let n=t.getComposedRanges(fl<19?e.root:{shadowRoots:[e.root]})
;return n.length?n[0]:null}
function rp(e,t){let n=np(e,t)
;if(n)return ip(e,n);let r
;function i(e){e.preventDefault(),e.stopImmediatePropagation(),r=e.getTargetRanges()[0]
}
return e.dom.addEventListener(`beforeinput`,i,!0),document.execCommand(`indent`),e.dom.removeEventListener(`beforeinput`,i,!0),r?ip(e,r):null}
function ip(e,t){let n=t.startContainer
,r=t.startOffset
,i=t.endContainer
,a=t.endOffset
,o=e.domAtPos(e.state.selection.anchor)
;return Sc(o.node,o.offset,i,a)&&([n,r,i,a]=[i,a,n,r]),new V(n,r,i,a)}
function ap(e,t,n=null){let r=e.state.doc
;if(!t.focusNode)return null;let i=e.docView.nearestDesc(t.focusNode)
,a=i&&i.size==0
,o=e.docView.posFromDOM(t.focusNode,t.focusOffset,1)
;if(o<0)return null;let s=r.resolve(o)
,c
,l
;if(rl(t)){for(c=o;i&&!i.node;)i=i.parent;
if(i&&i.node.isAtom&&E.isSelectable(i.node)&&i.parent&&!(i.node.isInline&&tl(t.focusNode,t.focusOffset,i.dom))){let e=i.posBefore
;l=new E(o==e?s:r.resolve(e))
}else if(I&&n==`key`&&o>e.state.selection.to&&N(t.focusNode)&&t.focusOffset==t.focusNode.childNodes.length&&i&&i.posAtStart>e.state.selection.to)for(let e=t.focusNode
;;e=e.parentNode){if(getComputedStyle(e).overflow!=`visible`){l=w.findFrom(r.resolve(i.posAtStart),1);
break}if(e==i.dom||e.nextSibling||!e.parentNode||!N(e.parentNode))break}}else{if(t instanceof e.dom.ownerDocument.defaultView.Selection&&t.rangeCount>1){let n=o
,i=o
;for(let r=0
;r<t.rangeCount;r++){let a=t.getRangeAt(r)
;n=Math.min(n,e.docView.posFromDOM(a.startContainer,a.startOffset,1)),i=Math.max(i,e.docView.posFromDOM(a.endContainer,a.endOffset,-1))
}if(n<0)return null;[c,o]=i==e.state.selection.anchor?[i,n]:[n,i],s=r.resolve(o)
}else c=e.docView.posFromDOM(t.anchorNode,t.anchorOffset,1);
if(c<0)return null}let u=r.resolve(c)
;if(!l){let t=n==`pointer`||e.state.selection.head<s.pos&&!a?1:-1
;l=vp(e,u,s,t)
}return l}
function op(e){return e.editable?e.hasFocus():bp(e,e.domSel.readRange())&&(!document.activeElement||document.activeElement.contains(e.dom))}
function sp(e,t,n,r){let i=e.state.selection
,{anchor:a,head:o}=i
,s
,c
;up&&!(i instanceof T)&&(i.$from.parent.inlineContent||(s=dp(e,i.from)),!i.empty&&!i.$from.parent.inlineContent&&(c=dp(e,i.to)));
let l=n.domFromPos(a-r,a>r?-1:1)
;lp(a,o,l,o==a?l:n.domFromPos(o-r,o>r?-1:1),e,t),up&&(s&&pp(s),c&&pp(c))
}
function cp(e,t,n,r=0){for(let i=0
,a=r
;i<e.children.length;i++){let r=e.children[i]
,o=a+r.size
;if(t>a&&n<o)return cp(r,t,n,a+r.border);a=o
}return{desc:e,start:r}}
function lp(e,t,n,r,i,a){let o=!1
;if((I||R)&&e==t){let{node:e,offset:t}=n
;if(P(e)){if((o=!!(t&&e.nodeValue[t-1]==`
`))&&t==e.nodeValue.length)for(let t=e
,i
;t;t=t.parentNode){if(i=t.nextSibling){i.nodeName==`BR`&&(n=r={node:i.parentNode,offset:A(i)+1});
break}let e=t.pmViewDesc
;if(e&&e.node&&e.node.isBlock)break}}else{let n=e.childNodes[t-1]
;o=n&&(n.nodeName==`BR`||n.contentEditable==`false`)
}}let s=i.domSel.readRange()
;if(I&&s.focusNode&&s.focusNode!=r.node&&N(s.focusNode)){let e=s.focusNode.childNodes[s.focusOffset]
;e&&e.contentEditable==`false`&&(a=!0)
}if(!(a||o&&R)&&Sc(n.node,n.offset,s.anchorNode,s.anchorOffset)&&Sc(r.node,r.offset,s.focusNode,s.focusOffset))return;let c=i.domSelection()
,l=i.input.mouseSelecting
;if(l&&l.affinity&&e==t&&l.pos==e){let{affinity:e}=l
,{node:t,offset:n}=r
,a
,o=0
;if(P(t)&&(e>0?n<M(t):n>0)?(a=t,o=n+e):(a=(e>0?el:Ec)(t,n))&&(o=e>0?1:a.nodeValue.length-1),a){c.collapse(a,o),c.modify(`move`,e>0?`backward`:`forward`,`lineboundary`);
let{focusNode:r,focusOffset:s}=c
;if(R&&i.root.nodeType==11){let e=np(i,c)
;e&&(r=e.startContainer,s=e.startOffset)
}if(Sc(t,n,r,s))return}}il(c,{focusNode:r.node,focusOffset:r.offset,anchorNode:n.node,anchorOffset:n.offset})
}
var up=R||L&&dl<63
;function dp(e,t){let{node:n,offset:r}=e.docView.domFromPos(t,0)
,i=r<n.childNodes.length?n.childNodes[r]:null
,a=r?n.childNodes[r-1]:null
;if(R&&i&&i.contentEditable==`false`)return fp(i);if((!i||i.contentEditable==`false`)&&(!a||a.contentEditable==`false`)){if(i)return fp(i);if(a)return fp(a)}}
function fp(e){return e.contentEditable=`true`,R&&e.draggable&&(e.draggable=!1,e.wasDraggable=!0),e}
function pp(e){e.contentEditable=`false`,e.wasDraggable&&=(e.draggable=!0,null)
}
function mp(e){let t=e.dom.ownerDocument
;t.removeEventListener(`selectionchange`,e.input.hideSelectionGuard);
let n=e.domSel.readRange()
,r=n.anchorNode
,i=n.anchorOffset
;t.addEventListener(`selectionchange`,e.input.hideSelectionGuard=()=>{(n.anchorNode!=r||n.anchorOffset!=i)&&(t.removeEventListener(`selectionchange`,e.input.hideSelectionGuard),setTimeout(()=>{(!op(e)||e.state.selection.visible)&&e.dom.classList.remove(`ProseMirror-hideselection`)
},20))
})
}
function hp(e){let t=e.domSelection()
;if(!t)return;let n=e.cursorWrapper.dom
;n.nodeName==`IMG`?t.collapse(n.parentNode,A(n)+1):t.collapse(n,0)
}
function gp(e,t){if(t instanceof E){let n=e.docView.descAt(t.from)
;n!=e.lastSelectedViewDesc&&(_p(e),n&&n.selectNode(),e.lastSelectedViewDesc=n)
}else _p(e)
}
function _p(e){e.lastSelectedViewDesc&&=(e.lastSelectedViewDesc.parent&&e.lastSelectedViewDesc.deselectNode(),void 0)
}
function vp(e,t,n,r){let i=e.someProp(`createSelectionBetween`,r=>r(e,t,n))||T.between(t,n,r)
;return e.someProp(`adjustSelectionFromDOM`,t=>{i=t(e,i)
}),i}
function yp(e){if(e.editable&&!e.hasFocus())return null;let t=e.domSel.readRange()
;return t&&bp(e,t)?t:null}
function bp(e,t){if(!t.anchorNode)return!1;try{return Tc(e.dom,t.anchorNode)&&(e.editable||Tc(e.dom,t.focusNode))}catch{return!1}}
var H={}
,U={}
,xp={touchstart:!0,touchmove:!0,touchend:!0,touchcancel:!0}
,Sp=class{constructor(){this.shiftKey=!1,this.mouseDown=null,this.lastKeyCode=null,this.lastKeyCodeTime=0,this.lastKeyDispatched=!1,this.lastSelectionOrigin=null,this.lastSelectionTime=0,this.lastIOSEnter=0,this.lastIOSEnterFallbackTimeout=-1,this.lastFocus=0,this.lastTouch=0,this.activeTouch=null,this.lastChromeDelete=0,this.composing=!1,this.compositionNode=null,this.composingTimeout=-1,this.compositionNodes=[],this.compositionEndedAt=0,this.compositionID=1,this.mouseSelecting=null,this.badSafariComposition=!1,this.compositionPendingChanges=0,this.domChangeCount=0,this.eventHandlers=Object.create(null),this.hideSelectionGuard=null
}
}
;function Cp(e){for(let t
 in H){let n=H[t]
;e.dom.addEventListener(t,e.input.eventHandlers[t]=t=>{if(!tm(e,t))return;let{type:r}=t
;R&&(r==`keydown`||r==`keypress`)&&t.key==`Enter`&&e.input.compositionEndedAt>Date.now()-200||(e.input.composing&&(t.type==`keydown`||t.type==`beforeinput`)&&t.isComposing===!1&&eh(e,!0),em(e,t)||!e.editable&&t.type in U||n(e,t))
},xp[t]?{passive:!0}:void 0)
}R&&e.dom.addEventListener(`input`,()=>null),Ep(e)
}
function wp(e,t){e.input.lastSelectionOrigin=t,e.input.lastSelectionTime=Date.now()
}
function Tp(e){e.input.mouseDown&&e.input.mouseDown.done(),e.domObserver.stop();
for(let t
 in e.input.eventHandlers)e.dom.removeEventListener(t,e.input.eventHandlers[t]);
clearTimeout(e.input.composingTimeout),clearTimeout(e.input.lastIOSEnterFallbackTimeout)
}
function Ep(e){e.someProp(`handleDOMEvents`,t=>{for(let n
 in t)e.input.eventHandlers[n]||e.dom.addEventListener(n,e.input.eventHandlers[n]=t=>em(e,t))
})
}
function em(e,t){return e.someProp(`handleDOMEvents`,n=>{let r=n[t.type]
;return r?r(e,t)||t.defaultPrevented:!1})}
function tm(e,t){if(!t.bubbles)return!0;if(t.defaultPrevented)return!1;for(let n=t.target
;n!=e.dom;n=n.parentNode)if(!n||n.nodeType==11||n.pmViewDesc&&n.pmViewDesc.stopEvent(t))return!1;return!0}
function nm(e,t){!em(e,t)&&H[t.type]&&(e.editable||!(t.type in U))&&H[t.type](e,t)
}
function rm(e,t){let{input:n}=e
;return n.lastKeyDispatched||e.composing?!1:(n.lastKeyDispatched=!0,typeof t==`string`&&(t=function(e,t){let n=document.createEvent(`Event`)
;return n.initEvent(`keydown`,!0,!0),n.keyCode=e,n.key=n.code=t,n}(t==`Backspace`?8:13,t)),e.someProp(`handleKeyDown`,n=>n(e,t)))}
U.keydown=(e,t)=>{let n=t
;if(e.input.shiftKey=n.keyCode==16||n.shiftKey,e.input.lastKeyCode=n.keyCode,e.input.lastKeyCodeTime=Date.now(),e.input.lastKeyDispatched=!1,!(hl&&L&&n.keyCode==13)){if(pl&&n.keyCode==13&&!n.ctrlKey&&!n.altKey&&!n.metaKey){let t=Date.now()
;e.input.lastIOSEnter=t,e.input.lastIOSEnterFallbackTimeout=setTimeout(()=>{e.input.lastIOSEnter==t&&(rm(e,`Enter`),e.input.lastIOSEnter=0)
},200)
}else n.keyCode!=229&&e.domObserver.forceFlush(!0),rm(e,n)||df(e,n)?n.preventDefault():wp(e,`key`)
}},U.keyup=(e,t)=>{t.keyCode==16&&(e.input.shiftKey=!1)
},U.keypress=(e,t)=>{let n=t
;if(!n.charCode||n.ctrlKey&&!n.altKey||z&&n.metaKey)return;if(e.someProp(`handleKeyPress`,t=>t(e,n))){n.preventDefault();
return}let r=e.state.selection
;if(!(r instanceof T)||!r.$from.sameParent(r.$to)){let t=String.fromCharCode(n.charCode)
,i=()=>e.state.tr.insertText(t).scrollIntoView().setMeta(`uiEvent`,`input`)
;!/[\r\n]/.test(t)&&!e.someProp(`handleTextInput`,n=>n(e,r.$from.pos,r.$to.pos,t,i))&&e.dispatch(i()),n.preventDefault()
}};
function im(e){return{left:e.clientX,top:e.clientY}}
function am(e){if(e.touches.length!=1)return null;let t=e.touches[0]
;return{left:t.clientX,top:t.clientY}}
function om(e,t,n,r,i){if(r==-1)return!1;let a=e.state.doc.resolve(r)
;for(let r=a.depth+1
;r>0;r--)if(e.someProp(t,t=>r>a.depth?t(e,n,a.nodeAfter,a.before(r),i,!0):t(e,n,a.node(r),a.before(r),i,!1)))return!0;return!1}
function sm(e,t,n){if(e.focused||e.focus(),e.state.selection.eq(t))return;let r=e.state.tr.setSelection(t)
;r.setMeta(`pointer`,!0),e.dispatch(r)
}
function cm(e,t){if(t==-1)return!1;let n=e.state.doc.resolve(t)
,r=n.nodeAfter
;return r&&r.isAtom&&E.isSelectable(r)?(sm(e,new E(n)),!0):!1}
function lm(e,t){if(t==-1)return!1;let n=e.state.selection
,r
,i
;n instanceof E&&(r=n.node);
let a=e.state.doc.resolve(t)
;for(let e=a.depth+1
;e>0;e--){let t=e>a.depth?a.nodeAfter:a.node(e)
;if(E.isSelectable(t)){i=r&&n.$from.depth>0&&e>=n.$from.depth&&a.before(n.$from.depth+1)==n.$from.pos?a.before(n.$from.depth):a.before(e);
break}}return i!=null&&(sm(e,E.create(e.state.doc,i)),!0)}
function um(e,t,n,r,i){return om(e,`handleClickOn`,t,n,r)||e.someProp(`handleClick`,n=>n(e,t,r))||(i?lm(e,n):cm(e,n))}
function dm(e,t,n,r){return om(e,`handleDoubleClickOn`,t,n,r)||e.someProp(`handleDoubleClick`,n=>n(e,t,r))}
function fm(e,t,n,r){return om(e,`handleTripleClickOn`,t,n,r)||e.someProp(`handleTripleClick`,n=>n(e,t,r))}
function pm(e,t,n){if(t==-1)return e.inlineContent?T.create(e,0,e.content.size):null;let r=e.resolve(t)
;for(let t=r.depth+1
;t>0;t--){let i=t>r.depth?r.nodeAfter:r.node(t)
,a=r.before(t)
;if(i.inlineContent)return T.create(e,a+1,a+1+i.content.size);if(n&&E.isSelectable(i))return E.create(e,a)}return null}
var mm=/[\w_\u00a1-\uffff]+/g
;try{mm=RegExp(`[\\p{L}\\p{N}_]+`,`gu`)
}catch{}function hm(e,t){let n=e.resolve(t)
,r=n.node()
;if(!r.inlineContent)return null;let i=``
,a=t
,o=t
;for(let e=n.indexAfter()
,o=!1
;e>0;e--){let s=r.child(e-1)
;if(!s.text)break;let c=a==t?t-n.posAtIndex(e-1):s.text.length
,l=c
;for(;l>0;l--)if(/\S/.test(s.text[l-1]))o=!0;
else if(o)break;if(i=s.text.slice(l,c)+i,a-=c-l,l||a<t-50)break}for(let e=n.index()
,a=!1
;e<r.childCount;e++){let s=r.child(e)
;if(!s.text)break;let c=o==t?t-n.posAtIndex(e):0
,l=c
;for(;l<s.text.length;l++)if(/\S/.test(s.text[l]))a=!0;
else if(a)break;if(i+=s.text.slice(c,l),o+=l-c,l<s.text.length||o>t+50)break}let s=a
,c=o
;if(Intl.Segmenter){for(let n
 of new Intl.Segmenter(void 0,{granularity:`word`}).segment(i))if(n.isWordLike){let r=n.index+a
,i=r+n.segment.length
;if(i<t)s=i;
else if(r>t){c=r;
break}else return T.create(e,r,i)}}else{mm.lastIndex=0;
for(let n
;n=mm.exec(i);){let r=n.index+a
,i=r+n[0].length
;if(i<t)s=i;
else if(r>t){c=r;
break}else return T.create(e,r,i)}}let l=i.slice(s-a,t-a)
,u=i.slice(t-a,c-a)
,d=/\S*$/.exec(l)[0].length
,f=/^\S*/.exec(u)[0].length
;if(d||f)return T.create(e,t-d,t+f);let p=/\s*$/.exec(l)[0].length
,m=/^\s*/.exec(u)[0].length
;return T.create(e,t-p,t+m)}
var gm=z?`metaKey`:`ctrlKey`
;function _m(e){return(typeof e.detail==`number`?e.detail:1)>=3?`tripleClick`:e.detail==2?`doubleClick`:`singleClick`}
H.mousedown=(e,t)=>{let n=t
,r=Date.now()
,i=im(n)
;if(e.input.shiftKey=n.shiftKey,ih(e),e.input.lastTouch>r-300){let t=e.input.activeTouch
;if(e.input.activeTouch=null,t&&t.start>r-400&&Math.max(Math.abs(t.left-i.left),Math.abs(t.top-i.top))<10){let t=e.posAtCoords(i)
;t!=null&&um(e,t.pos,t.inside,n,!1)&&n.preventDefault()
}return}e.input.mouseDown&&e.input.mouseDown.done();
let a=_m(n)
,o=e.posAtCoords(i)
;if(o){if(n.button==0&&e.editable){if(!e.hasFocus()){tu(e.dom);
let t=e.root.activeElement
;t&&!t.contains(e.dom)&&t.blur()
}(e.input.mouseDown=new vm(e,o,n,a)).mightDrag||n.preventDefault()
}else wp(e,`pointer`)
}},H.click=(e,t)=>{if(!e.editable){let n=t
,r=_m(n)
,i=e.posAtCoords(im(n))
;i&&(r==`singleClick`?um:r==`doubleClick`?dm:fm)(e,i.pos,i.inside,n,!1)&&n.preventDefault()
}};
var vm=class{constructor(e,t,n,r){this.view=e,this.startPos=t,this.event=n,this.type=r,this.scrollSpeedX=0,this.scrollSpeedY=0,this.scrolling=-1,this.didMove=!1,this.lastPos=-1,this.anchorRange=null,this.startDoc=e.state.doc,this.selectNode=!!n[gm],this.extend=n.shiftKey,this.scrollParents=sl(e.dom),this.lastEvent=n,this.anchorDoc=this.startDoc;
let i=Sm(e)
;if(this.extend){let t=e.state.selection
;this.anchorRange=t instanceof E?{from:t.from,to:t.to}:{from:t.anchor,to:t.anchor};
let n=t instanceof E?e.nodeDOM(t.from).getBoundingClientRect():e.coordsAtPos(t.anchor)
;this.anchorOffset={x:(n.left+n.right)/2-i.x,y:(n.top+n.bottom)/2-i.y}
}else this.anchorOffset={x:n.clientX-i.x,y:n.clientY-i.y};
if(r==`singleClick`){let{selection:r}=e.state
,i
,a
,o=!1
;if(r instanceof E&&r.from<=t.pos&&r.to>=t.pos)a=r.from,i=r.node,o=!0;
else if(t.inside>-1)i=e.state.doc.nodeAt(t.inside),a=t.inside;
else{let n=e.state.doc.resolve(t.pos)
;i=n.parent,a=n.depth?n.before():-1
}if(o||a>-1&&i.type.spec.draggable&&i.type.spec.selectable!==!1){let t=e.docView.descAt(a)?.nodeDOM
;this.mightDrag={node:i,elt:t,pos:a,addAttr:!1},t&&!t.draggable&&(this.mightDrag.addAttr=!0,e.domObserver.stopped(()=>t.draggable=!0))
}else this.mightDrag=wm(e,n)
}else this.mightDrag=!1;
let a=e.dom.ownerDocument
;a.addEventListener(`mouseup`,this.up=this.up.bind(this)),a.addEventListener(`mousemove`,this.move=this.move.bind(this)),this.mightDrag||this.select(this.startPos)
}
done(){let e=this.view.dom.ownerDocument
;e.removeEventListener(`mouseup`,this.up),e.removeEventListener(`mousemove`,this.move),this.view.input.mouseDown==this&&(this.view.input.mouseDown=null),typeof this.mightDrag==`object`&&this.mightDrag.addAttr&&this.view.domObserver.stopped(()=>this.mightDrag.elt.removeAttribute(`draggable`)),this.setScrollSpeed(0,0)
}
maybeRunHandler(e,t){return!!(this.type==`singleClick`?um:this.type==`doubleClick`?dm:fm)(this.view,e.pos,e.inside,t,this.selectNode)}
up(e){if(this.done(),!this.view.dom.contains(e.target))return;let t=this.startPos
;this.view.state.doc!=this.startDoc&&(t=ym(this.view,e));
let n=!1
;this.didMove||(n=this.maybeRunHandler(t,e)),!n&&this.lastPos<0&&this.select(t),e.preventDefault()
}
move(e){if(e.buttons==0){this.done();
return}!this.didMove&&(Math.abs(this.event.x-e.clientX)>8||Math.abs(this.event.y-e.clientY)>8)&&(this.didMove=!0,this.mightDrag=!1),this.mightDrag||this.select(ym(this.view,e)),e.preventDefault(),this.lastEvent=e;
let t=0
,n=0
,r=this.view.dom.ownerDocument.defaultView||window
,i=0
,a=0
,o=r.innerWidth
,s=r.innerHeight
;this.scrollParents.x&&({left:i,right:o}=this.scrollParents.x.getBoundingClientRect()),this.scrollParents.y&&({top:a,bottom:s}=this.scrollParents.y.getBoundingClientRect()),e.clientX<=i+bm?t=-xm(i-e.clientX):e.clientX>=o-bm&&(t=xm(e.clientX-o)),e.clientY<=a+bm?n=-xm(a-e.clientY):e.clientY>=s-bm&&(n=xm(e.clientY-s)),this.setScrollSpeed(t,n)
}
select(e){if(e.pos==this.lastPos)return;let t=this.lastPos<0
;t||(this.didMove=!0),this.lastPos=e.pos;
let{view:n}=this
,{doc:r}=n.state
,i=this.type==`singleClick`?Cm(n,r,e):this.type==`doubleClick`?hm(r,e.pos):pm(r,e.inside,t)
;i&&(t&&!this.extend?this.anchorRange=i:(!t||this.extend)&&(r.eq(this.anchorDoc)||this.restoreAnchor(),this.anchorRange&&this.anchorRange.from<i.from?i=vp(n,r.resolve(this.anchorRange.from),r.resolve(i.to)):this.anchorRange&&this.anchorRange.to>i.to&&(i=vp(n,r.resolve(this.anchorRange.to),r.resolve(i.from)))),t||!i.eq(n.state.selection))&&(n.input.mouseSelecting=e,n.dispatch(n.state.tr.setSelection(i).setMeta(`pointer`,!0)),n.input.mouseSelecting=null)
}
restoreAnchor(){let e=this.anchorRange
;if(!e)return;let t=this.anchorDoc
,n=this.view.state.doc
,r=t.content.findDiffStart(n.content)
,i
;if(!(r!=null&&r>=e.to)){if((i=t.content.findDiffEnd(n.content))&&i.a<=e.from){let r=n.content.size-t.content.size
;this.anchorRange={from:e.from+r,to:e.to+r}
}else{let e=Sm(this.view)
,t=this.view.posAtCoords({left:this.anchorOffset.x+e.x,top:this.anchorOffset.y+e.y})
;this.anchorRange=t?this.type==`singleClick`?Cm(this.view,n,t):this.type==`doubleClick`?hm(n,t.pos):pm(n,t.inside,!1):null
}}this.anchorDoc=n
}
setScrollSpeed(e,t){this.scrollSpeedX=e,this.scrollSpeedY=t,e||t?this.scrolling<0&&(this.scrolling=setInterval(()=>this.scroll(),50)):this.scrolling>-1&&(clearInterval(this.scrolling),this.scrolling=-1)
}
scroll(){var e
,t
;let{scrollSpeedX:n,scrollSpeedY:r}=this
;n&&(this.scrollParents.x&&(this.scrollParents.x.scrollLeft+=n),(e=this.view.dom.ownerDocument.defaultView)==null||e.scrollBy(n,0)),r&&(this.scrollParents.y&&(this.scrollParents.y.scrollTop+=r),(t=this.view.dom.ownerDocument.defaultView)==null||t.scrollBy(0,r)),this.mightDrag||this.select(ym(this.view,this.lastEvent))
}
}
;function ym(e,t){let n=e.dom.getBoundingClientRect()
;return e.posAtCoords({left:Math.max(n.left+3,Math.min(n.right-3,t.clientX)),top:Math.max(n.top+3,Math.min(n.bottom-3,t.clientY))})||(t.clientY<n.top||(window.getComputedStyle(e.dom).direction==`ltr`?t.clientX<n.left:t.clientX>n.right)?{pos:0,inside:-1,affinity:0}:{pos:e.state.doc.content.size,inside:-1,affinity:0})}
var bm=6
;function xm(e){return Math.max(0,e)*.7+8}
function Sm(e){let t=e.dom.getBoundingClientRect()
;return{x:t.left-e.dom.scrollLeft,y:t.top-e.dom.scrollTop}}
function Cm(e,t,n){if(n.inside>-1){let e=t.nodeAt(n.inside)
;if(e.isAtom&&E.isSelectable(e))return E.create(t,n.inside)}let r=t.resolve(n.pos)
;return vp(e,r,r,n.affinity)}
function wm(e,t){let{selection:n}=e.state
;if(n.empty)return!1;let r=e.domSelection()
;if(!r||r.rangeCount==0)return!0;let i=r.getRangeAt(0).getClientRects()
;for(let e=0
;e<i.length;e++){let n=i[e]
;if(n.left<=t.clientX&&n.right>=t.clientX&&n.top<=t.clientY&&n.bottom>=t.clientY)return!0}return!1}
H.touchstart=(e,t)=>{e.input.lastTouch=Date.now(),ih(e),wp(e,`pointer`);
let n=am(t)
;n&&(e.input.activeTouch=Object.assign({start:Date.now()},n))
},H.touchmove=e=>{e.input.lastTouch=Date.now(),wp(e,`pointer`)
},H.touchend=e=>{e.input.lastTouch=Date.now()
},H.touchcancel=e=>{e.input.lastTouch=Date.now(),e.input.activeTouch=null
},H.contextmenu=e=>ih(e);
var Tm=hl?5e3:-1
;U.compositionstart=U.compositionupdate=e=>{if(!e.composing){e.domObserver.flush();
let{state:t}=e
,n=t.selection.$to
;if(t.selection instanceof T&&t.selection.empty&&(t.storedMarks||!n.textOffset&&n.parentOffset&&n.nodeBefore.marks.some(e=>e.type.spec.inclusive===!1)||L&&ml&&Em(e)))e.markCursor=e.state.storedMarks||n.marks(),ih(e,!0),e.markCursor=null;
else if(ih(e,!t.selection.empty),I&&e.domSel.active&&t.selection.empty&&n.parentOffset&&!n.textOffset&&n.nodeBefore.marks.length)for(let{focusNode:t,focusOffset:n}=e.domSel.range
;t&&N(t)&&n!=0;){let r=n<0?t.lastChild:t.childNodes[n-1]
;if(!r)break;if(P(r)){let t=e.domSelection()
;t&&t.collapse(r,r.nodeValue.length);
break}t=r,n=-1
}e.input.composing=!0
}th(e,Tm)
};
function Em(e){let{focusNode:t,focusOffset:n}=e.domSel.range
;if(!t||!N(t)||n>=t.childNodes.length)return!1;let r=t.childNodes[n]
;return N(r)&&r.contentEditable==`false`}
U.compositionend=(e,t)=>{e.composing&&eh(e)
};
function eh(e,t=!1){e.input.composing=!1,e.input.compositionEndedAt=Date.now(),e.input.compositionPendingChanges=e.domObserver.pendingRecords().length?e.input.compositionID:0,e.input.compositionNode=null,e.input.badSafariComposition?e.domObserver.forceFlush():e.input.compositionPendingChanges&&Promise.resolve().then(()=>e.domObserver.flush()),e.input.compositionID++,t?ih(e):th(e,20)
}
function th(e,t){clearTimeout(e.input.composingTimeout),t>-1&&(e.input.composingTimeout=setTimeout(()=>ih(e),t))
}
function nh(e){e.composing&&(e.input.composing=!1,e.input.compositionEndedAt=Date.now());
for(let t
;t=e.input.compositionNodes.pop();)t.markParentDamage()
}
function rh(e){let t=e.domSel.range
;if(!e.domSel.active||!t.focusNode)return null;let n=Ec(t.focusNode,t.focusOffset)
,r=el(t.focusNode,t.focusOffset)
;if(n&&r&&n!=r){let t=r.pmViewDesc
,i=e.domObserver.lastChangedTextNode
;if(n==i||r==i)return i;if(!t||!t.isText(r.nodeValue))return r;if(e.input.compositionNode==r){let e=n.pmViewDesc
;if(e&&e.isText(n.nodeValue))return r}}return n||r}
function ih(e,t=!1){if(!(hl&&e.domObserver.flushingSoon>=0)&&(e.domObserver.forceFlush(),nh(e),t||e.docView&&e.docView.damage)){let n=ap(e,e.domSel.readRange())
,r=e.state.selection
;n&&!n.eq(r)?e.dispatch(e.state.tr.setSelection(n)):(e.markCursor||t)&&!r.$from.node(r.$from.sharedDepth(r.to)).inlineContent?e.dispatch(e.state.tr.deleteSelection()):e.updateState(e.state)
}}
function ah(e,t){if(!e.dom.parentNode)return;let n=e.dom.parentNode.appendChild(document.createElement(`div`))
;n.appendChild(t),n.style.cssText=`position: fixed; left: -10000px; top: 10px`;
let r=getSelection()
,i=document.createRange()
;i.selectNodeContents(t),e.dom.blur(),r.removeAllRanges(),r.addRange(i),setTimeout(()=>{n.parentNode&&n.parentNode.removeChild(n),e.focus()
},50)
}
var oh=pl&&_l<604
;H.copy=U.cut=(e,t)=>{let n=t
,r=e.state.selection
,i=n.type==`cut`
;if(r.empty)return;let a=oh?null:n.clipboardData
,{dom:o,text:s}=ff(e,r.content())
;a?(n.preventDefault(),a.clearData(),a.setData(`text/html`,o.innerHTML),a.setData(`text/plain`,s)):ah(e,o),i&&e.dispatch(e.state.tr.deleteSelection().scrollIntoView().setMeta(`uiEvent`,`cut`))
};
function sh(e,t){if(!e.dom.parentNode)return;let n=e.input.shiftKey||e.state.selection.$from.parent.type.spec.code
,r=e.dom.parentNode.appendChild(document.createElement(n?`textarea`:`div`))
;n||(r.contentEditable=`true`),r.style.cssText=`position: fixed; left: -10000px; top: 10px`,r.focus();
let i=e.input.shiftKey&&e.input.lastKeyCode!=45
;setTimeout(()=>{e.focus(),r.parentNode&&r.parentNode.removeChild(r),n?ch(e,r.value,null,i,t):ch(e,r.textContent,r.innerHTML,i,t)
},50)
}
function ch(e,t,n,r,i){let a=pf(e,t,n,r,e.state.selection.$from)
;if(e.someProp(`handlePaste`,t=>t(e,i,a||_.empty,r)))return!0;if(!a)return!1;let o=a.openStart==0&&a.openEnd==0&&a.content.childCount==1?a.content.firstChild:null
,s=o?e.state.tr.replaceSelectionWith(o,r):e.state.tr.replaceSelection(a)
;return e.dispatch(s.scrollIntoView().setMeta(`paste`,!0).setMeta(`uiEvent`,`paste`)),!0}
function lh(e){let t=e.getData(`text/plain`)||e.getData(`Text`)
;if(t)return t;let n=e.getData(`text/uri-list`)
;return n?n.replace(/\r?\n/g,` `):``}
U.paste=(e,t)=>{let n=t
;if(e.composing&&!hl)return;let r=oh?null:n.clipboardData
,i=e.input.shiftKey&&e.input.lastKeyCode!=45
;r&&ch(e,lh(r),r.getData(`text/html`),i,n)?n.preventDefault():sh(e,n)
};
var uh=class{constructor(e,t,n){this.slice=e,this.move=t,this.node=n
}
}
,dh=z?`altKey`:`ctrlKey`
;function fh(e,t){let n
;return e.someProp(`dragCopies`,e=>{n||=e(t)
}),n==null?!t[dh]:!n}
H.dragstart=(e,t)=>{let n=t
,r=e.input.mouseDown
;if(r&&r.done(),!n.dataTransfer)return;let i=e.state.selection
,a=i.empty?null:e.posAtCoords(im(n))
,o
;if(!(a&&a.pos>=i.from&&a.pos<=(i instanceof E?i.to-1:i.to))){if(r&&typeof r.mightDrag==`object`)o=E.create(e.state.doc,r.mightDrag.pos);
else if(n.target&&N(n.target)){let t=e.docView.nearestDesc(n.target,!0)
;t&&t.node.type.spec.draggable&&t!=e.docView&&(o=E.create(e.state.doc,t.posBefore))
}}let{dom:s,text:c,slice:l}=ff(e,(o||e.state.selection).content())
;(!n.dataTransfer.files.length||!L||dl>120)&&n.dataTransfer.clearData(),n.dataTransfer.setData(oh?`Text`:`text/html`,s.innerHTML),n.dataTransfer.effectAllowed=`copyMove`,oh||n.dataTransfer.setData(`text/plain`,c),e.dragging=new uh(l,fh(e,n),o)
},H.dragend=e=>{let t=e.dragging
;window.setTimeout(()=>{e.dragging==t&&(e.dragging=null)
},50)
},U.dragover=U.dragenter=(e,t)=>t.preventDefault(),U.drop=(e,t)=>{try{ph(e,t,e.dragging)
}finally{e.dragging=null
}};
function ph(e,t,n){if(!t.dataTransfer)return;let r=e.posAtCoords(im(t))
;if(!r)return;let i=e.state.doc.resolve(r.pos)
,a=n&&n.slice
;a?e.someProp(`transformPasted`,t=>{a=t(a,e,!1)
}):a=pf(e,lh(t.dataTransfer),oh?null:t.dataTransfer.getData(`text/html`),!1,i);
let o=!!(n&&fh(e,t))
;if(e.someProp(`handleDrop`,r=>r(e,t,a||_.empty,o&&(n?.node||!0)))){t.preventDefault();
return}if(!a)return;t.preventDefault();
let s=a?ri(e.state.doc,i.pos,a):i.pos
;s??=i.pos;
let c=e.state.tr
;if(o){let{node:e}=n
;e?e.replace(c):c.deleteSelection()
}let l=c.mapping.map(s)
,u=a.openStart==0&&a.openEnd==0&&a.content.childCount==1
,d=c.doc
;if(u?c.replaceRangeWith(l,l,a.content.firstChild):c.replaceRange(l,l,a),c.doc.eq(d))return;let f=c.doc.resolve(l)
;if(u&&E.isSelectable(a.content.firstChild)&&f.nodeAfter&&f.nodeAfter.sameMarkup(a.content.firstChild))c.setSelection(new E(f));
else{let t=c.mapping.map(s)
;c.mapping.maps[c.mapping.maps.length-1].forEach((e,n,r,i)=>t=i),c.setSelection(vp(e,f,c.doc.resolve(t)))
}e.focus(),e.dispatch(c.setMeta(`uiEvent`,`drop`))
}
H.focus=e=>{if(e.input.lastFocus=Date.now(),!e.focused&&(e.domObserver.stopped(()=>e.dom.classList.add(`ProseMirror-focused`)),e.focused=!0,e.domSel.read(),!e.domSel.synced)){let t=e.domSel.range
;setTimeout(()=>{let n=e.domSel.readRange()
;n&&t.eq(n)&&e.domSel.sync()
},20)
}},H.blur=(e,t)=>{let n=t
;e.focused&&=(e.domObserver.stopped(()=>e.dom.classList.remove(`ProseMirror-focused`)),n.relatedTarget&&e.dom.contains(n.relatedTarget)&&e.domSel.deactivate(),!1)
},H.beforeinput=(e,t)=>{if(hl&&t.inputType==`deleteContentBackward`){e.domObserver.flushSoon();
let{domChangeCount:t}=e.input
;setTimeout(()=>{if(e.input.domChangeCount!=t||e.domObserver.pendingRecords().length||(e.dom.blur(),e.focus(),rm(e,`Backspace`)))return;let{$cursor:n}=e.state.selection
;n&&n.pos>0&&e.dispatch(e.state.tr.delete(n.pos-1,n.pos).scrollIntoView().setMeta(`uiEvent`,`input`))
},50)
}};
for(let e
 in U)H[e]=U[e];
function mh(e,t){if(e==t)return!0;for(let n
 in e)if(e[n]!==t[n])return!1;for(let n
 in t)if(!(n in e))return!1;return!0}
var hh=class{constructor(e){this.frag=e,this.index=0,this.off=0
}
nodeAt(e){for(;this.off<=e&&this.index<this.frag.childCount;){let t=this.frag.child(this.index)
;if(this.off==e)return t;this.off+=t.nodeSize,this.index++
}return null}
}
,gh=class e{constructor(e,t){this.toDOM=e,this.spec=t||xh,this.side=this.spec.side||0
}
map(e,t,n,r){let{pos:i,deleted:a}=e.mapResult(t.from+r,this.side<0?-1:1)
;return a?null:new yh(i-n,i-n,this)}
valid(){return!0}
eq(t){return this==t||t instanceof e&&(this.spec.key&&this.spec.key==t.spec.key||this.toDOM==t.toDOM&&mh(this.spec,t.spec))}
destroy(e){this.spec.destroy&&this.spec.destroy(e)
}
}
,_h=class e{constructor(e,t){this.attrs=e,this.spec=t||xh
}
map(e,t,n,r){let i=e.map(t.from+r,this.spec.inclusiveStart?-1:1)-n
,a=e.map(t.to+r,this.spec.inclusiveEnd?1:-1)-n
;return i>=a?null:new yh(i,a,this)}
valid(e,t){return t.from<t.to}
eq(t){return this==t||t instanceof e&&mh(this.attrs,t.attrs)&&mh(this.spec,t.spec)}
static is(t){return t.type instanceof e}
destroy(){}
}
,vh=class e{constructor(e,t){this.attrs=e,this.spec=t||xh
}
map(e,t,n,r){let i=e.mapResult(t.from+r,1)
;if(i.deleted)return null;let a=e.mapResult(t.to+r,-1)
;return a.deleted||a.pos<=i.pos?null:new yh(i.pos-n,a.pos-n,this)}
valid(e,t,n){let r=n.nodeAt(t.from)
;return!!r&&!r.isText&&t.from+r.nodeSize==t.to}
eq(t){return this==t||t instanceof e&&mh(this.attrs,t.attrs)&&mh(this.spec,t.spec)}
destroy(){}
}
,yh=class e{constructor(e,t,n){this.from=e,this.to=t,this.type=n
}
copy(t,n){return new e(t,n,this.type)}
eq(e,t=0){return this.type.eq(e.type)&&this.from+t==e.from&&this.to+t==e.to}
map(e,t,n){return this.type.map(e,this,t,n)}
static widget(t,n,r){return new e(t,t,new gh(n,r))}
static inline(t,n,r,i){return new e(t,n,new _h(r,i))}
static node(t,n,r,i){return new e(t,n,new vh(r,i))}
get spec(){return this.type.spec}
get inline(){return this.type instanceof _h}
get widget(){return this.type instanceof gh}
}
,bh=[]
,xh={}
,Sh=class e{constructor(e,t){this.local=e.length?e:bh,this.children=t.length?t:bh
}
static create(e,t){return t.length?ng(t,e,0,xh):W}
find(e,t,n){let r=[]
;return this.findInner(e??0,t??1e9,r,0,n),r}
findInner(e,t,n,r,i){for(let a=0
;a<this.local.length;a++){let o=this.local[a]
;if(o.from>t)break;o.to>=e&&(!i||i(o.spec))&&n.push(o.copy(o.from+r,o.to+r))
}for(let a=0
;a<this.children.length&&!(this.children[a]>=t);a+=3)if(this.children[a+1]>e){let o=this.children[a]+1
;this.children[a+2].findInner(e-o,t-o,n,r+o,i)
}}
map(e,t,n){if(this==W||e.maps.length==0)return this;let r=b.empty
;for(let t=e.from
;t<e.to;t++)r=r.compose(e.maps[t]);
return this.mapInner(t,0,0,{mapping:e,composed:r,onRemove:n?.onRemove??(()=>{})})}
mapInner(t,n,r,i){let a
;if(this.local.length){let e=new hh(t.content)
;for(let o=0
;o<this.local.length;o++){let s=this.local[o].map(i.mapping,n,r)
;s&&s.type.valid(t,s,e)?(a||=[]).push(s):i.onRemove&&i.onRemove(this.local[o].spec)
}}return this.children.length?wh(this.children,a||[],t,n,r,i):a?new e(a.sort(rg),bh):W}
add(t,n){return n.length?this==W?e.create(t,n):this.addInner(t,n,0):this}
addInner(t,n,r){let i
,a=0
;t.forEach((e,t)=>{let o=t+r
,s
;if(s=eg(n,e,o)){for(i||=this.children.slice();a<i.length&&i[a]<t;)a+=3;
i[a]==t?i[a+2]=i[a+2].addInner(e,s,o+1):i.splice(a,0,t,t+e.nodeSize,ng(s,e,o+1,xh)),a+=3
}});
let o=Th(a?tg(n):n,-r).sort(rg)
;if(o.length){let e=new hh(t.content)
;for(let n=0
;n<o.length;n++)o[n].type.valid(t,o[n],e)||o.splice(n--,1)
}return new e(o.length?this.local.concat(o).sort(rg):this.local,i||this.children)}
remove(e){return e.length==0||this==W?this:this.removeInner(e,0)}
removeInner(t,n){let r=this.children
,i=this.local
;for(let e=0
;e<r.length;e+=3){let i
,a=r[e]+n
,o=r[e+1]+n
;for(let e=0
,n
;e<t.length;e++)(n=t[e])&&n.from>a&&n.to<o&&(t[e]=null,(i||=[]).push(n));
if(!i)continue;r==this.children&&(r=this.children.slice());
let s=r[e+2].removeInner(i,a+1)
;s==W?(r.splice(e,3),e-=3):r[e+2]=s
}if(i.length){for(let e=0
,r
;e<t.length;e++)if(r=t[e])for(let e=0
;e<i.length;e++)i[e].eq(r,n)&&(i==this.local&&(i=this.local.slice()),i.splice(e--,1))
}return r==this.children&&i==this.local?this:i.length||r.length?new e(i,r):W}
forChild(t,n){if(this==W)return this;if(n.isLeaf)return e.empty;let r
,i
,a=0
,o=this.children.length/3
;for(;a<o;){let e=a+o>>>1
,n=e*3
,i=this.children[n]
;if(i<t)a=e+1;
else if(i>t)o=e;
else{r=this.children[n+2];
break}}let s=t+1
,c=s+n.content.size
;for(let e=0
;e<this.local.length;e++){let t=this.local[e]
;if(t.from<c&&t.to>s&&t.type instanceof _h){let e=Math.max(s,t.from)-s
,n=Math.min(c,t.to)-s
;e<n&&(i||=[]).push(t.copy(e,n))
}}if(i){let t=new e(i.sort(rg),bh)
;return r?new Ch([t,r]):t}return r||W}
eq(t){if(this==t)return!0;if(!(t instanceof e)||this.local.length!=t.local.length||this.children.length!=t.children.length)return!1;for(let e=0
;e<this.local.length;e++)if(!this.local[e].eq(t.local[e]))return!1;for(let e=0
;e<this.children.length;e+=3)if(this.children[e]!=t.children[e]||this.children[e+1]!=t.children[e+1]||!this.children[e+2].eq(t.children[e+2]))return!1;return!0}
locals(e){return ig(this.localsInner(e))}
localsInner(e){if(this==W)return bh;if(e.inlineContent||!this.local.some(_h.is))return this.local;let t=[]
;for(let e=0
;e<this.local.length;e++)this.local[e].type instanceof _h||t.push(this.local[e]);
return t}
forEachSet(e){e(this)
}
}
;Sh.empty=new Sh([],[]),Sh.removeOverlap=ig;
var W=Sh.empty
,Ch=class e{constructor(e){this.members=e
}
map(t,n){let r=this.members.map(e=>e.map(t,n,xh))
;return e.from(r)}
forChild(t,n){if(n.isLeaf)return Sh.empty;let r=[]
;for(let i=0
;i<this.members.length;i++){let a=this.members[i].forChild(t,n)
;a!=W&&(a instanceof e?r=r.concat(a.members):r.push(a))
}return e.from(r)}
eq(t){if(!(t instanceof e)||t.members.length!=this.members.length)return!1;for(let e=0
;e<this.members.length;e++)if(!this.members[e].eq(t.members[e]))return!1;return!0}
locals(e){let t
,n=!0
;for(let r=0
;r<this.members.length;r++){let i=this.members[r].localsInner(e)
;if(i.length){if(!t)t=i;
else{n&&=(t=t.slice(),!1);
for(let e=0
;e<i.length;e++)t.push(i[e])
}}}return t?ig(n?t:t.sort(rg)):bh}
static from(t){switch(t.length){case 0:return W;case 1:return t[0];default:return new e(t.every(e=>e instanceof Sh)?t:t.reduce((e,t)=>e.concat(t instanceof Sh?t:t.members),[]))}}
forEachSet(e){for(let t=0
;t<this.members.length;t++)this.members[t].forEachSet(e)
}
}
;function wh(e,t,n,r,i,a){let o=e.slice()
,s=a.composed.ranges
;for(let e=0
;e<o.length;e+=3){let t=o[e]
,n=o[e+1]
,r=t+i
,a=n+i
;for(let e=0
;e<s.length;){let o=s[e++]
,c=s[e++]
,l=s[e++]
,u=o+c
;if(o>a)break;u>=r?n=Math.min(n,o<=r?-2:-1):o>=i&&l!=c&&(t+=l-c,n>-1&&(n+=l-c))
}o[e]=t,o[e+1]=n
}let c=!1
;for(let t=0
;t<o.length;t+=3)if(o[t+1]<0){if(o[t+1]==-2){c=!0,o[t+1]=-1;
continue}let s=a.mapping.map(e[t]+i)
,l=s-r
;if(l<0||l>=n.content.size){c=!0;
continue}let u=a.mapping.map(e[t+1]+i,-1)-r
,{index:d,offset:f}=n.content.findIndex(l)
,p=n.maybeChild(d)
;if(p&&f==l&&f+p.nodeSize==u){let n=o[t+2].mapInner(p,s+1,e[t]+i+1,a)
;n==W?(o[t+1]=-2,c=!0):(o[t]=l,o[t+1]=u,o[t+2]=n)
}else c=!0
}if(c){let s=ng(Eh(o,e,t,r,i,a),n,0,a)
;t=s.local;
for(let e=0
;e<o.length;e+=3)o[e+1]<0&&(o.splice(e,3),e-=3);
for(let e=0
,t=0
;e<s.children.length;e+=3){let n=s.children[e]
;for(;t<o.length&&o[t]<n;)t+=3;
o.splice(t,0,s.children[e],s.children[e+1],s.children[e+2])
}}return new Sh(t.sort(rg),o)}
function Th(e,t){if(!t||!e.length)return e;let n=[]
;for(let r=0
;r<e.length;r++){let i=e[r]
;n.push(new yh(i.from+t,i.to+t,i.type))
}return n}
function Eh(e,t,n,r,i,a){function o(e,t){for(let i=0
;i<e.local.length;i++){let o=e.local[i].map(a.mapping,r,t)
;o?n.push(o):a.onRemove&&a.onRemove(e.local[i].spec)
}for(let n=0
;n<e.children.length;n+=3)o(e.children[n+2],e.children[n]+t+1)
}
for(let n=0
;n<e.length;n+=3)e[n+1]==-1&&o(e[n+2],t[n]+i+1);
return n}
function eg(e,t,n){if(t.isLeaf)return null;let r=n+t.nodeSize
,i=null
;for(let t=0
,a
;t<e.length;t++)(a=e[t])&&a.from>n&&a.to<r&&((i||=[]).push(a),e[t]=null);
return i}
function tg(e){let t=[]
;for(let n=0
;n<e.length;n++)e[n]!=null&&t.push(e[n]);
return t}
function ng(e,t,n,r){let i=[]
,a=!1
;t.forEach((t,o)=>{let s=eg(e,t,o+n)
;if(s){a=!0;
let e=ng(s,t,n+o+1,r)
;e!=W&&i.push(o,o+t.nodeSize,e)
}});
let o=Th(a?tg(e):e,-n).sort(rg)
;if(o.length){let e=new hh(t.content)
;for(let n=0
;n<o.length;n++)o[n].type.valid(t,o[n],e)||(r.onRemove&&r.onRemove(o[n].spec),o.splice(n--,1))
}return o.length||i.length?new Sh(o,i):W}
function rg(e,t){return e.from-t.from||e.to-t.to}
function ig(e){let t=e
;for(let n=0
;n<t.length-1;n++){let r=t[n]
;if(r.from!=r.to)for(let i=n+1
;i<t.length;i++){let a=t[i]
;if(a.from==r.from)a.to!=r.to&&(t==e&&(t=e.slice()),t[i]=a.copy(a.from,r.to),ag(t,i+1,a.copy(r.to,a.to)));
else{a.from<r.to&&(t==e&&(t=e.slice()),t[n]=r.copy(r.from,a.from),ag(t,i,r.copy(a.from,r.to)));
break}}}return t}
function ag(e,t,n){for(;t<e.length&&rg(n,e[t])>0;)t++;
e.splice(t,0,n)
}
function og(e){let t=[]
;return e.someProp(`decorations`,n=>{let r=n(e.state)
;r&&r!=W&&t.push(r)
}),e.cursorWrapper&&t.push(Sh.create(e.state.doc,[e.cursorWrapper.deco])),Ch.from(t)}
function sg(e,t,n,r){let{node:i,fromOffset:a,toOffset:o,from:s,to:c}=e.docView.parseRange(t,n)
,l=e.domSel.range
,u
,d=l.anchorNode
;if(d&&Tc(e.dom,d)&&(u=[{node:d,offset:l.anchorOffset}],rl(l)||u.push({node:l.focusNode,offset:l.focusOffset})),L&&e.input.lastKeyCode===8)for(let e=o
;e>a;e--){let t=i.childNodes[e-1]
,n=t.pmViewDesc
;if(t.nodeName==`BR`&&!n){o=e;
break}if(!n||n.size)break}let f=e.state.doc
,p=e.someProp(`domParser`)||bt.fromSchema(e.state.schema)
,m=f.resolve(s)
,h=null
,g=p.parse(i,{topNode:m.parent,topMatch:m.parent.contentMatchAt(m.index()),topOpen:!0,from:a,to:o,preserveWhitespace:m.parent.type.whitespace!=`pre`||`full`,findPositions:u,ruleFromNode:cg(r),context:m})
;if(u&&u[0].pos!=null){let e=u[0].pos
,t=u[1]&&u[1].pos
;t??=e,h={anchor:e+s,head:t+s}
}return{doc:g,sel:h,from:s,to:c}}
var cg=e=>t=>{let n=t.pmViewDesc
;if(n)return n.parseRule(e);if(t.nodeName==`BR`&&t.parentNode){if(R&&/^(ul|ol)$/i.test(t.parentNode.nodeName)){let e=document.createElement(`div`)
;return e.appendChild(document.createElement(`li`)),{skip:e}}if(t.parentNode.lastChild==t||R&&/^(tr|table)$/i.test(t.parentNode.nodeName))return{ignore:!0}}else if(t.nodeName==`IMG`&&t.getAttribute(`mark-placeholder`))return{ignore:!0};return null}
,lg=/^(a|abbr|acronym|b|bd[io]|big|br|button|cite|code|data(list)?|del|dfn|em|i|img|ins|kbd|label|map|mark|meter|output|q|ruby|s|samp|small|span|strong|su[bp]|time|u|tt|var)$/i
;function ug(e,t,n,r,i,a){let o=e.input.compositionPendingChanges||(e.composing?e.input.compositionID:0)
;if(e.input.compositionPendingChanges=0,t<0){let t=e.input.lastSelectionTime>Date.now()-50?e.input.lastSelectionOrigin:null
,n=ap(e,e.domSel.range,t)
;if(n&&!e.state.selection.eq(n)&&e.domSel.active){if(L&&hl&&e.input.lastKeyCode===13&&Date.now()-100<e.input.lastKeyCodeTime&&rm(e,`Enter`))return;let r=e.state.tr.setSelection(n)
;t==`pointer`?r.setMeta(`pointer`,!0):t==`key`&&r.scrollIntoView(),o&&r.setMeta(`composition`,o),e.dispatch(r)
}return}let s=e.state.doc.resolve(t)
,c=s.sharedDepth(n)
;t=s.before(c+1),n=e.state.doc.resolve(n).after(c+1);
let l=e.state.selection
,u=sg(e,t,n,a)
,d=e.state.doc
,f=d.slice(u.from,u.to)
,p
,m
;e.input.lastKeyCode===8&&Date.now()-100<e.input.lastKeyCodeTime?(p=e.state.selection.to,m=`end`):(p=e.state.selection.from,m=`start`),e.input.lastKeyCode=null;
let h=gg(f.content,u.doc.content,u.from,p,m)
;if(h&&e.input.domChangeCount++,(pl&&e.input.lastIOSEnter>Date.now()-225||hl)&&a.some(e=>N(e)&&!lg.test(e.nodeName))&&(!h||h.endA>=h.endB)&&rm(e,`Enter`)){e.input.lastIOSEnter=0;
return}if(!h){if(i&&l instanceof T&&!l.empty&&l.$head.sameParent(l.$anchor)&&!e.composing&&!(u.sel&&u.sel.anchor!=u.sel.head))h={start:l.from,endA:l.to,endB:l.to};
else{if(u.sel){let t=dg(e,e.state.doc,u.sel)
;if(t&&!t.eq(e.state.selection)){let n=e.state.tr.setSelection(t).setMeta(`uiEvent`,`input`)
;o&&n.setMeta(`composition`,o),e.dispatch(n)
}}return}}e.state.selection.from<e.state.selection.to&&h.start==h.endB&&e.state.selection instanceof T&&(h.start>e.state.selection.from&&h.start<=e.state.selection.from+2&&e.state.selection.from>=u.from?h.start=e.state.selection.from:h.endA<e.state.selection.to&&h.endA>=e.state.selection.to-2&&e.state.selection.to<=u.to&&(h.endB+=e.state.selection.to-h.endA,h.endA=e.state.selection.to));
let g=u.doc.resolveNoCache(h.start-u.from)
,_=u.doc.resolveNoCache(h.endB-u.from)
,ee=d.resolve(h.start)
,v=g.sameParent(_)&&g.parent.inlineContent&&ee.end()>=h.endA
;if((pl&&e.input.lastIOSEnter>Date.now()-225&&(!v||a.some(e=>e.nodeName==`DIV`||e.nodeName==`P`))||!v&&mg(u.doc,g.pos,_.pos))&&rm(e,`Enter`)){e.input.lastIOSEnter=0;
return}if(e.state.selection.anchor>h.start&&(v?h.endA>h.start&&h.endB==h.start:pg(d,h.start,h.endA,g,_))&&rm(e,`Backspace`)){hl&&L&&e.domSel.suppressChanges();
return}L&&h.endB==h.start&&(e.input.lastChromeDelete=Date.now()),hl&&!v&&g.start()!=_.start()&&_.parentOffset==0&&g.depth==_.depth&&u.sel&&u.sel.anchor==u.sel.head&&u.sel.head==h.endA&&(h.endB-=2,_=u.doc.resolveNoCache(h.endB-u.from),setTimeout(()=>rm(e,`Enter`),20));
let te=h.start
,y=h.endA
,ne=t=>{let n=t||e.state.tr.replace(te,y,u.doc.slice(h.start-u.from,h.endB-u.from))
;if(u.sel){let t=dg(e,n.doc,u.sel)
;t&&!(L&&e.composing&&t.empty&&(h.start!=h.endB||e.input.lastChromeDelete<Date.now()-100)&&(t.head==te||t.head==n.mapping.map(y)-1))&&n.setSelection(t)
}return o&&n.setMeta(`composition`,o),n.setMeta(`uiEvent`,`input`),n.scrollIntoView()}
,re
;if(v){if(g.pos==_.pos){let t=ne(e.state.tr.delete(te,y))
,n=d.resolve(h.start).marksAcross(d.resolve(h.endA))
;n&&t.ensureMarks(n),e.dispatch(t)
}else if(h.endA==h.endB&&(re=fg(g.parent.content.cut(g.parentOffset,_.parentOffset),ee.parent.content.cut(ee.parentOffset,h.endA-ee.start())))){let t=ne(e.state.tr)
;re.type==`add`?t.addMark(te,y,re.mark):t.removeMark(te,y,re.mark),e.dispatch(t)
}else if(g.parent.child(g.index()).isText&&g.index()==_.index()-+!_.textOffset){let t=g.parent.textBetween(g.parentOffset,_.parentOffset)
,n=()=>ne(e.state.tr.insertText(t,te,y))
;e.someProp(`handleTextInput`,r=>r(e,te,y,t,n))||e.dispatch(n())
}else e.dispatch(ne())
}else e.dispatch(ne())
}
function dg(e,t,n){return Math.max(n.anchor,n.head)>t.content.size?null:vp(e,t.resolve(n.anchor),t.resolve(n.head))}
function fg(e,t){let n=e.firstChild.marks
,r=t.firstChild.marks
,i=n
,a=r
,o
,s
,c
;for(let e=0
;e<r.length;e++)i=r[e].removeFromSet(i);
for(let e=0
;e<n.length;e++)a=n[e].removeFromSet(a);
if(i.length==1&&a.length==0)s=i[0],o=`add`,c=e=>e.mark(s.addToSet(e.marks));
else if(i.length==0&&a.length==1)s=a[0],o=`remove`,c=e=>e.mark(s.removeFromSet(e.marks));
else return null;let l=[]
;for(let e=0
;e<t.childCount;e++)l.push(c(t.child(e)));
if(d.from(l).eq(e))return{mark:s,type:o}}
function pg(e,t,n,r,i){if(n-t<=i.pos-r.pos||hg(r,!0,!1)<i.pos)return!1;let a=e.resolve(t)
;if(!r.parent.inlineContent){let e=a.nodeAfter
;return e!=null&&n==t+e.nodeSize}if(a.parentOffset<a.parent.content.size||!a.parent.isTextblock)return!1;let o=e.resolve(hg(a,!0,!0))
;return!o.parent.isTextblock||o.pos>n||hg(o,!0,!1)<n?!1:r.parent.content.cut(r.parentOffset).eq(o.parent.content)}
function mg(e,t,n){let r=0
,i=0
;return e.nodesBetween(t,n,(e,a)=>{e.isTextblock&&a>=t&&a<n?r++:(e.isText?/\S/.test(e.text.slice(Math.max(0,t-a),Math.min(e.nodeSize,n-a))):e.isLeaf)&&i++
}),i==0&&r==1}
function hg(e,t,n){let r=e.depth
,i=t?e.end():e.pos
;for(;r>0&&(t||e.indexAfter(r)==e.node(r).childCount);)r--,i++,t=!1;
if(n){let t=e.node(r).maybeChild(e.indexAfter(r))
;for(;t&&!t.isLeaf;)t=t.firstChild,i++
}return i}
function gg(e,t,n,r,i){let a=e.findDiffStart(t,n)
,o=n+e.size
,s=n+t.size
;if(a==null)return null;let{a:c,b:l}=e.findDiffEnd(t,o,s)
;if(i==`end`){let e=Math.max(0,a-Math.min(c,l))
;r-=c+e-a
}if(c<a&&o<s){let e=r<=a&&r>=c?a-r:0
;a-=e,l=a+(l-c),c=a
}else if(l<a){let e=r<=a&&r>=l?a-r:0
;a-=e,c=a+(c-l),l=a
}return{start:a,endA:c,endB:l}}
var _g={childList:!0,characterData:!0,characterDataOldValue:!0,attributes:!0,attributeOldValue:!0,subtree:!0}
,vg=class{constructor(e){this.view=e,this.queue=[],this.flushingSoon=-1,this.suppressingSelectionUpdates=!1,this.lastChangedTextNode=null,this.started=!1,this.observer=new window.MutationObserver(t=>{for(let e=0
;e<t.length;e++)this.queue.push(t[e]);
R&&e.composing&&t.some(e=>e.type==`childList`&&e.target.nodeName==`TR`)?(e.input.badSafariComposition=!0,this.flushSoon()):this.flush()
})
}
flushSoon(){this.flushingSoon<0&&(this.flushingSoon=window.setTimeout(()=>{this.flushingSoon=-1,this.flush()
},20))
}
forceFlush(e=!1){this.flushingSoon>-1?(window.clearTimeout(this.flushingSoon),this.flushingSoon=-1,this.flush(!0)):e&&this.flush(!0)
}
start(){this.observer.takeRecords(),this.observer.observe(this.view.dom,_g),this.started=!0
}
stop(){let e=this.observer.takeRecords()
;if(e.length){for(let t=0
;t<e.length;t++)this.queue.push(e[t]);
window.setTimeout(()=>this.flush(),20)
}this.observer.disconnect(),this.started=!1
}
stopped(e){if(!this.started)return e();this.stop();
try{return e()}finally{this.start()
}}
ignoreSelectionChange(e){if(!e.focusNode)return!0;let t=new Set
,n
;for(let n=e.focusNode
;n;n=yc(n))t.add(n);
for(let r=e.anchorNode
;r;r=yc(r))if(t.has(r)){n=r;
break}let r=n&&this.view.docView.nearestDesc(n)
;if(r&&r.ignoreMutation({type:`selection`,target:P(n)?n.parentNode:n}))return this.view.domSel.ignore(e),!0}
pendingRecords(){for(let e
 of this.observer.takeRecords())this.queue.push(e);
return this.queue}
flush(e=!0){let{view:t}=this
;if(!t.docView||this.flushingSoon>-1)return;let n=this.pendingRecords()
;n.length&&(this.queue=[]),e&&t.domSel.read();
let r=!t.domSel.suppress&&!t.domSel.synced&&!!yp(t)&&!this.ignoreSelectionChange(t.domSel.range)
,i=-1
,a=-1
,o=!1
,s=[]
;if(t.editable)for(let e=0
;e<n.length;e++){let t=this.registerMutation(n[e],s)
;t&&(i=i<0?t.from:Math.min(t.from,i),a=a<0?t.to:Math.max(t.to,a),t.typeOver&&(o=!0))
}if(s.some(e=>e.nodeName==`BR`)&&(t.input.lastKeyCode==8||t.input.lastKeyCode==46||L&&(t.composing||t.input.compositionEndedAt>Date.now()-50)&&n.some(e=>e.type==`childList`&&e.removedNodes.length))){for(let e
 of s)if(e.nodeName==`BR`&&e.parentNode){let t=e.nextSibling
;for(;t&&N(t);){if(t.contentEditable==`false`){e.parentNode.removeChild(e);
break}t=t.firstChild
}}}else if(I&&s.length){let e=s.filter(e=>e.nodeName==`BR`)
;if(e.length==2){let[t,n]=e
;t.parentNode&&t.parentNode.parentNode==n.parentNode?n.remove():t.remove()
}else{let{focusNode:n}=t.domSel.range
;for(let r
 of e){let e=r.parentNode
;e&&e.nodeName==`LI`&&(!n||Sg(t,n)!=e)&&r.remove()
}}}let c=null
;i<0&&r&&t.domSel.active&&t.input.lastFocus>Date.now()-200&&t.input.lastTouch<Date.now()-300&&rl(t.domSel.range)&&(c=ap(t,t.domSel.range))&&c.eq(w.near(t.state.doc.resolve(0),1))?(t.input.lastFocus=0,t.domSel.sync(),t.scrollToSelection()):(i>-1||r)&&(i>-1&&xg(t),t.input.badSafariComposition&&(t.input.badSafariComposition=!1,Cg(t,s)),ug(this.view,i,a,r,o,s),t.docView&&t.docView.damage?t.updateState(t.state):r&&t.domSel.sync())
}
registerMutation(e,t){if(t.indexOf(e.target)>-1)return null;let n
;for(let t=e.target
;t&&!(n=this.view.docView.getDesc(t));t=t.parentNode);if(e.type==`attributes`&&(n==this.view.docView||e.attributeName==`contenteditable`||e.attributeName==`style`&&!e.oldValue&&!e.target.getAttribute(`style`))||!n||n.ignoreMutation(e))return null;if(e.type==`childList`){for(let n=0
;n<e.addedNodes.length;n++){let r=e.addedNodes[n]
;t.push(r),P(r)&&(this.lastChangedTextNode=r)
}if(n.contentDOM&&n.contentDOM!=n.dom&&!n.contentDOM.contains(e.target))return n.markDamage(4),{from:n.posBefore,to:n.posAfter};let r=e.previousSibling
,i=e.nextSibling
,a=r&&r.parentNode==e.target?A(r)+1:0
,o=n.localPosFromDOM(e.target,a,-1)
,s=i&&i.parentNode==e.target?A(i):e.target.childNodes.length
,c=n.localPosFromDOM(e.target,s,1)
;return n.markDamage(n.contentDOM?.contains(e.target)?2:4),{from:o,to:c}}return e.type==`attributes`?(n.markDamage(4),{from:n.posAtStart-n.border,to:n.posAtEnd+n.border}):(this.lastChangedTextNode=e.target,n.markDamage(n instanceof id&&e.target==n.nodeDOM?8:4),{from:n.posAtStart,to:n.posAtEnd,typeOver:e.target.nodeValue==e.oldValue})}
}
,yg=new WeakMap
,bg=!1
;function xg(e){if(!yg.has(e)&&(yg.set(e,null),[`normal`,`nowrap`,`pre-line`].indexOf(getComputedStyle(e.dom).whiteSpace)!==-1)){if(e.requiresGeckoHackNode=I,bg)return;console.warn(`ProseMirror expects the CSS white-space property to be set, preferably to 'pre-wrap'. It is recommended to load style/prosemirror.css from the prosemirror-view package.`),bg=!0
}}
function Sg(e,t){for(let n=t.parentNode
;n&&n!=e.dom;n=n.parentNode){let t=e.docView.nearestDesc(n,!0)
;if(t&&t.node.isBlock)return n}return null}
function Cg(e,t){let{focusNode:n,focusOffset:r}=e.domSel.range
;for(let i
 of t)if(i.parentNode?.nodeName==`TR`){let t=i.nextSibling
;for(;t&&t.nodeName!=`TD`&&t.nodeName!=`TH`;)t=t.nextSibling;
if(t){let a=t
;for(;;){let e=a.firstChild
;if(!e||!N(e)||e.contentEditable==`false`||/^(BR|IMG)$/.test(e.nodeName))break;a=e
}a.insertBefore(i,a.firstChild),n==i&&e.domSelection().collapse(i,r)
}else i.parentNode.removeChild(i)
}}
var wg=class{constructor(e,t){this._root=null,this.focused=!1,this.trackWrites=null,this.mounted=!1,this.markCursor=null,this.cursorWrapper=null,this.lastSelectedViewDesc=void 0,this.input=new Sp,this.prevDirectPlugins=[],this.pluginViews=[],this.requiresGeckoHackNode=!1,this.dragging=null,this._props=t,this.state=t.state,this.directPlugins=t.plugins||[],this.directPlugins.forEach(i_),this.dispatch=this.dispatch.bind(this),this.dom=e&&e.mount||document.createElement(`div`),e&&(e.appendChild?e.appendChild(this.dom):typeof e==`function`?e(this.dom):e.mount&&(this.mounted=!0)),this.editable=e_(this),Eg(this),this.nodeViews=n_(this),this.docView=rd(this.state.doc,Tg(this),og(this),this.dom,this),this.domObserver=new vg(this),this.domSel=new tp(this),this.domObserver.start(),this.domSel.read(),Cp(this),this.updatePluginViews()
}
get composing(){return this.input.composing}
get props(){if(this._props.state!=this.state){let e=this._props
;this._props={};
for(let t
 in e)this._props[t]=e[t];
this._props.state=this.state
}return this._props}
update(e){e.handleDOMEvents!=this._props.handleDOMEvents&&Ep(this);
let t=this._props
;this._props=e,e.plugins&&(e.plugins.forEach(i_),this.directPlugins=e.plugins),this.updateStateInner(e.state,t)
}
setProps(e){let t={}
;for(let e
 in this._props)t[e]=this._props[e];
t.state=this.state;
for(let n
 in e)t[n]=e[n];
this.update(t)
}
updateState(e){this.updateStateInner(e,this._props)
}
updateStateInner(e,t){let n=this.state
,r=!1
,i=!1
;e.storedMarks&&this.composing&&(nh(this),i=!0),this.state=e;
let a=n.plugins!=e.plugins||this._props.plugins!=t.plugins
;if(a||this._props.plugins!=t.plugins||this._props.nodeViews!=t.nodeViews){let e=n_(this)
;r_(e,this.nodeViews)&&(this.nodeViews=e,r=!0)
}(a||t.handleDOMEvents!=this._props.handleDOMEvents)&&Ep(this),this.editable=e_(this),Eg(this);
let o=og(this)
,s=Tg(this)
,c=n.plugins!=e.plugins&&!n.doc.eq(e.doc)?`reset`:e.scrollToSelection>n.scrollToSelection?`to selection`:`preserve`
,l=r||!this.docView.matchesNode(e.doc,s,o)
;(l||!e.selection.eq(n.selection)||!this.domSel.synced&&this.domSel.active)&&(i=!0);
let u=c==`preserve`&&i&&this.dom.style.overflowAnchor==null&&Cl(this)
;i&&this.domObserver.stopped(()=>{let t=l&&L&&!this.composing&&!n.selection.empty&&!e.selection.empty&&t_(n.selection,e.selection)
;if(l){let n=L?this.trackWrites=this.domSel.range.focusNode:null
;if(this.composing&&(this.input.compositionNode=rh(this)),r||!this.docView.update(e.doc,s,o,this,-1)){let t=this.docView.outerDeco
;this.docView.destroy(),this.docView=rd(e.doc,s,o,this.dom,this,t)
}!n||this.trackWrites&&this.dom.contains(this.trackWrites)||(t=!0)
}this.domSel.sync(t)
}),this.updatePluginViews(n),this.dragging?.node&&!n.doc.eq(e.doc)&&this.updateDraggedNode(this.dragging,n),c==`reset`?this.dom.scrollTop=0:c==`to selection`?this.scrollToSelection():u&&Tl(u)
}
scrollToSelection(){let e=this.domSel.range.focusNode
;if(e&&this.domSel.active&&!this.someProp(`handleScrollToSelection`,e=>e(this))){if(this.state.selection instanceof E){let t=this.docView.domAfterPos(this.state.selection.from)
;N(t)&&Sl(this,t.getBoundingClientRect(),e)
}else Sl(this,this.coordsAtPos(this.state.selection.head,1),e)
}}
destroyPluginViews(){let e
;for(;e=this.pluginViews.pop();)e.destroy&&e.destroy()
}
updatePluginViews(e){if(!e||e.plugins!=this.state.plugins||this.directPlugins!=this.prevDirectPlugins){this.prevDirectPlugins=this.directPlugins,this.destroyPluginViews();
for(let e=0
;e<this.directPlugins.length;e++){let t=this.directPlugins[e]
;t.spec.view&&this.pluginViews.push(t.spec.view(this))
}for(let e=0
;e<this.state.plugins.length;e++){let t=this.state.plugins[e]
;t.spec.view&&this.pluginViews.push(t.spec.view(this))
}}else for(let t=0
;t<this.pluginViews.length;t++){let n=this.pluginViews[t]
;n.update&&n.update(this,e)
}}
updateDraggedNode(e,t){let n=e.node
,r=-1
;if(n.from<this.state.doc.content.size&&this.state.doc.nodeAt(n.from)==n.node)r=n.from;
else{let e=n.from+(this.state.doc.content.size-t.doc.content.size)
;(e>0&&e<this.state.doc.content.size&&this.state.doc.nodeAt(e))==n.node&&(r=e)
}this.dragging=new uh(e.slice,e.move,r<0?void 0:E.create(this.state.doc,r))
}
someProp(e,t){let n=this._props&&this._props[e]
,r
;if(n!=null&&(r=t?t(n):n))return r;for(let n=0
;n<this.directPlugins.length;n++){let i=this.directPlugins[n].props[e]
;if(i!=null&&(r=t?t(i):i))return r}let i=this.state.plugins
;if(i)for(let n=0
;n<i.length;n++){let a=i[n].props[e]
;if(a!=null&&(r=t?t(a):a))return r}}
hasFocus(){return this.root.activeElement==this.dom}
focus(){this.editable&&tu(this.dom),this.domSel.sync()
}
get root(){let e=this.dom.isConnected!==!1
;e||(this._root=null);
let t=this._root
;if(t==null&&e){for(let e=this.dom.parentNode
;e;e=e.parentNode)if(e.nodeType==9||e.nodeType==11&&e.host)return e.getSelection||(Object.getPrototypeOf(e).getSelection=()=>e.ownerDocument.getSelection()),this._root=e}return t||document}
updateRoot(){this._root=null
}
posAtCoords(e){return du(this,e)}
coordsAtPos(e,t=1){return mu(this,e,t)}
domAtPos(e,t=0){return this.docView.domFromPos(e,t)}
nodeDOM(e){let t=this.docView.descAt(e)
;return t?t.nodeDOM:null}
posAtDOM(e,t,n=-1){let r=this.docView.posFromDOM(e,t,n)
;if(r==null)throw RangeError(`DOM position not inside the editor`);return r}
endOfTextblock(e,t){return wu(this,t||this.state,e)}
pasteHTML(e,t){return ch(this,``,e,!1,t||new ClipboardEvent(`paste`))}
pasteText(e,t){return ch(this,e,null,!0,t||new ClipboardEvent(`paste`))}
serializeForClipboard(e){return ff(this,e)}
destroy(){this.docView&&(Tp(this),this.domSel.destroy(),this.destroyPluginViews(),this.mounted?(this.docView.update(this.state.doc,[],og(this),this,-1),this.dom.textContent=``):this.dom.parentNode&&this.dom.parentNode.removeChild(this.dom),this.docView.destroy(),this.docView=null,xc())
}
get isDestroyed(){return this.docView==null}
dispatchEvent(e){return nm(this,e)}
domSelection(){return this.root.getSelection()}
}
;wg.prototype.dispatch=function(e){let t=this._props.dispatchTransaction
;t?t.call(this,e):this.updateState(this.state.apply(e))
};
function Tg(e){let t=Object.create(null)
;return t.class=`ProseMirror`,t.contenteditable=String(e.editable),e.someProp(`attributes`,n=>{if(typeof n==`function`&&(n=n(e.state)),n)for(let e
 in n)e==`class`?t.class+=` `+n[e]:e==`style`?t.style=(t.style?t.style+`;`:``)+n[e]:!t[e]&&e!=`contenteditable`&&e!=`nodeName`&&(t[e]=String(n[e]))
}),t.translate||=`no`,[yh.node(0,e.state.doc.content.size,t)]}
function Eg(e){if(e.markCursor){let t=document.createElement(`img`)
;t.className=`ProseMirror-separator`,t.setAttribute(`mark-placeholder`,`true`),t.setAttribute(`alt`,``),e.cursorWrapper={dom:t,deco:yh.widget(e.state.selection.from,t,{raw:!0,marks:e.markCursor})}
}else e.cursorWrapper=null
}
function e_(e){return!e.someProp(`editable`,t=>t(e.state)===!1)}
function t_(e,t){let n=Math.min(e.$anchor.sharedDepth(e.head),t.$anchor.sharedDepth(t.head))
;return e.$anchor.start(n)!=t.$anchor.start(n)}
function n_(e){let t=Object.create(null)
;function n(e){for(let n
 in e)Object.prototype.hasOwnProperty.call(t,n)||(t[n]=e[n])
}
return e.someProp(`nodeViews`,n),e.someProp(`markViews`,n),t}
function r_(e,t){let n=0
,r=0
;for(let r
 in e){if(e[r]!=t[r])return!0;n++
}for(let e
 in t)r++;
return n!=r}
function i_(e){if(e.spec.state||e.spec.filterTransaction||e.spec.appendTransaction)throw RangeError(`Plugins passed directly to the view must not have a state component`)}
var G
,a_
,o_
,s_
;function c_(){return{async:!1,breaks:!1,extensions:null,gfm:!0,hooks:null,pedantic:!1,renderer:null,silent:!1,tokenizer:null,walkTokens:null}}
var l_=c_()
;function u_(e){l_=e
}
var d_={exec:()=>null}
;function f_(e){let t=[]
;return n=>{let r=Math.max(0,Math.min(3,n-1))
,i=t[r]
;return i||(i=e(r),t[r]=i),i}}
function K(e,t=``){let n=typeof e==`string`?e:e.source
,r={replace:(e,t)=>{let i=typeof t==`string`?t:t.source
;return i=i.replace(q.caret,`$1`),n=n.replace(e,i),r},getRegex:()=>new RegExp(n,t)}
;return r}
var p_=((e=``)=>{try{return!!RegExp(`(?<=1)(?<!1)`+e)}catch{return!1}})()
,m_=`^ *([^\\n ].*)\\n {0,3}((?:\\| *)?:?-+:? *(?:\\| *:?-+:? *)*(?:\\| *)?)`
,q={codeRemoveIndent:/^(?: {0,3}\t| {1,4})/gm,listInterruptsParagraph:/^ {0,3}(?:[*+-]|0{0,8}1[.)])[ \t]+[^ \t\n]/,indentCodeCompensation:/^( {1,3})(?:`{3}|~{3})/,beginningSpace:/^[ \t]{1,3}/,endingHash:/#$/,startingSpaceChar:/^ /,endingSpaceChar:/ $/,endingSpaceTabChar:/[ \t]$/,nonSpaceChar:/[^ ]/,newLineCharGlobal:/\n/g,tabCharGlobal:/\t/g,leadingSpaceTab:/^[ \t]+/,leadingSpaceTabGlobal:/^[ \t]+/gm,multipleSpaceGlobal:/\s+/g,multipleSpaceTabGlobal:/[ \t\r\n]+/g,blankLine:/^[ \t]*$/,doubleBlankLine:/\n[ \t]*\n[ \t]*$/,textIndentedContinuation:/^(?:\n(?: {4}| {0,3}\t)[ \t]*[^ \t\n][^\n]*)+/,blockquoteStart:/^ {0,3}>/,blockquoteSetextReplace:/\n {0,3}((?:=+|-+)[ \t]*)(?=\n|$)/g,blockquoteSetextReplace2:/^ {0,3}>[ \t]?/gm,blockquoteMarkerWhitespace:/^( {0,3}>)(\t[ \t]*)/gm,blockquoteFenceOpen:/^ {0,3}(`{3,}(?=[^`]*$)|~{3,})/,blockquoteFenceClose:/^ {0,3}(`{3,}|~{3,})[ \t]*$/,blockquoteListItemStart:/^ {0,3}(?:[*+-]|\d{1,9}[.)])(?:[ \t]|$)/,nestedBlockMarker:/^ {0,3}(?:(?:[*+-]|\d{1,9}[.)])(?: |$)|> ?)/,listSetextUnderline:/^ {0,3}(?:=+|-+)[ \t]*$/,setextContinuationIndent:/\n[ \t]+/g,listReplaceNesting:/^ {1,4}(?=( {4})*[^ ])/g,listIsTask:/^\[[ xX]\][ \t]+\S/,listReplaceTask:/^\[[ xX]\][ \t]+/,listTaskCheckbox:/\[[ xX]\]/,anyLine:/\n.*\n/,hrefBrackets:/^<(.*)>$/,tableHeader:RegExp(m_+`(?:\\n|$)`),tableDelimiter:/[:|]/,tableContent:/[^ \t\r\n]/,tableAlignChars:/^\||\| *$/g,tableRowBlankLine:/\n[ \t]*$/,tableAlignRight:/^ *-+: *$/,tableAlignCenter:/^ *:-+: *$/,tableAlignLeft:/^ *:-+ *$/,startATag:/^<a /i,endATag:/^<\/a>/i,startPreScriptTag:/^<(pre|code|kbd|script)(\s|>)/i,endPreScriptTag:/^<\/(pre|code|kbd|script)(\s|>)/i,startAngleBracket:/^</,endAngleBracket:/>$/,pedanticHrefTitle:/^([^'"]*[^\s])\s+(['"])(.*)\2/,unicodeAlphaNumeric:/[\p{L}\p{N}]/u,numericCharacterReference:/&#(?:(\d{1,7})|[Xx]([A-Fa-f0-9]{1,6}));/,numericCharacterReferenceOrAmpersand:/&#(?:(\d{1,7})|[Xx]([A-Fa-f0-9]{1,6}));|&(?!(#\d{1,7}|#[Xx][a-fA-F0-9]{1,6}|\w+);)/g,escapeTest:/[&<>"']/,escapeReplace:/[&<>"']/g,escapeTestNoEncode:/[<>"']|&(?!(#\d{1,7}|#[Xx][a-fA-F0-9]{1,6}|\w+);)/,escapeReplaceNoEncode:/[<>"']|&(?!(#\d{1,7}|#[Xx][a-fA-F0-9]{1,6}|\w+);)/g,caret:/(^|[^\[])\^/g,percentDecode:/%25/g,findPipe:/\|/g,splitPipe:/ \|/,slashPipe:/\\\|/g,carriageReturn:/\r\n|\r/g,spaceLine:/^ +$/gm,notSpaceStart:/^\S*/,endingNewline:/\n$/,listItemRegex:e=>RegExp(`^( {0,3}${e})((?:[	 ][^\\n]*)?(?:\\n|$))`),nextBulletRegex:f_(e=>RegExp(`^ {0,${e}}(?:[*+-]|\\d{1,9}[.)])((?:[ 	][^\\n]*)?(?:\\n|$))`)),hrRegex:f_(e=>RegExp(`^ {0,${e}}((?:-[ 	]*){3,}|(?:_[ 	]*){3,}|(?:\\*[ 	]*){3,})(?:\\n+|$)`)),fencesBeginRegex:f_(e=>RegExp(`^ {0,${e}}(?:\`{3,}(?=[^\`\\n]*(?:\\n|$))|~~~)`)),headingBeginRegex:f_(e=>RegExp(`^ {0,${e}}#{1,6}(?:[ \\t\\n]|$)`)),pedanticHeadingBeginRegex:f_(e=>RegExp(`^ {0,${e}}#`)),htmlBeginRegex:f_(e=>RegExp(`^ {0,${e}}(?:</?(?:${S_})(?:[ \\t]+|\\n|$|/?>)|<(?:(?:script|pre|style|textarea)(?:[\\s>]|$)|!--)|<\\?|<![A-Za-z]|<!\\[CDATA\\[)`,`i`)),blockquoteBeginRegex:f_(e=>RegExp(`^ {0,${e}}>`)),nestedContainerMarkers:/^(?: {0,3}(?:(?:[*+-]|\d{1,9}[.)])[ \t]+|>[ \t]?))+/,listTextInterrupt:/^(?:[><]|#{1,6}(?:[ \t]|$)|```|~~~|(?:[*+-]|\d{1,9}[.)])(?:[ \t]|$)|(?:=+|-+)[ \t]*$|(?:[-*_][ \t]*){3,}$)|\|/}
,h_=/^(?:[ \t]*(?:\n|$))+/
,g_=/^((?: {4}| {0,3}\t)[^\n]+(?:\n(?:[ \t]*(?:\n|$))*)?)+/
,__=/^ {0,3}(`{3,}(?=[^`\n]*(?:\n|$))|~{3,})([^\n]*)(?:\n|$)(?:|([\s\S]*?)(?:\n|$))(?: {0,3}(?:(?=`)\1`*|(?=~)\1~*)[ \t]*(?=\n|$)|$)/
,v_=/^ {0,3}((?:-[\t ]*){3,}|(?:_[ \t]*){3,}|(?:\*[ \t]*){3,})(?:\n+|$)/
,y_=/^ {0,3}(#{1,6})(?=[ \t\n]|$)(.*)(?:\n+|$)/
,b_=/ {0,3}#{1,6}(?:[ \t\n]|$)/
,x_=/ {0,3}(?:[*+-]|\d{1,9}[.)])/
,S_=`address|article|aside|base|basefont|blockquote|body|caption|center|col|colgroup|dd|details|dialog|dir|div|dl|dt|fieldset|figcaption|figure|footer|form|frame|frameset|h[1-6]|head|header|hr|html|iframe|legend|li|link|main|menu|menuitem|meta|nav|noframes|ol|optgroup|option|p|param|search|section|summary|table|tbody|td|tfoot|th|thead|title|tr|track|ul`
,C_=K(` {0,3}(?:</?(?:tag)(?:[ \\t]+|\\n|/?>)|<(?:(?:script|pre|style|textarea)(?:[\\s>]|$)|!--)|<\\?|<![A-Za-z]|<!\\[CDATA\\[)`).replace(`tag`,S_).getRegex()
,w_=/^(?!bull |blockCode|fences|blockquote|heading|html|table)((?:.|\n(?![ \t]*\n|listInterrupt|fences|blockquote|heading|hr|html|table))+?)\n {0,3}(=+|-+)[ \t]*(?:\n+|$)/
,T_=(e,t=q.listInterruptsParagraph)=>K(w_).replace(`listInterrupt`,t).replace(/bull/g,x_).replace(/blockCode/g,/(?: {4}| {0,3}\t)/).replace(/fences/g,/ {0,3}(?:`{3,}(?=[^`\n]*(?:\n|$))|~{3,})/).replace(/blockquote/g,/ {0,3}>/).replace(/heading/g,e).replace(/hr/g,/ {0,3}(?:(?:-[\t ]*){3,}|(?:_[ \t]*){3,}|(?:\*[ \t]*){3,})(?:\n+|$)/).replace(/\|table/g,``).replace(/html/g,C_).getRegex()
,E_=T_(b_)
,e1=K(w_).replace(`listInterrupt`,q.listInterruptsParagraph).replace(/bull/g,x_).replace(/blockCode/g,/(?: {4}| {0,3}\t)/).replace(/fences/g,/ {0,3}(?:`{3,}(?=[^`\n]*(?:\n|$))|~{3,})/).replace(/blockquote/g,/ {0,3}>/).replace(/heading/g,b_).replace(/hr/g,/ {0,3}(?:(?:-[\t ]*){3,}|(?:_[ \t]*){3,}|(?:\*[ \t]*){3,})(?:\n+|$)/).replace(/table/g,/ {0,3}\|?(?:[:\- ]*\|)+[\:\- ]*\n/).replace(/html/g,C_).getRegex()
,t1=/^([^\n]+(?:\n(?!hr|heading|lheading|blockquote|fences|list|html|table|[ \t]+\n)[^\n]+)*)/
,n1=/^[^\n]+/
,r1=/(?!\s*\])(?:\\[\s\S]|[^\[\]\\\n]|\n(?![ \t]*\n))+/
,i1=K(/^ {0,3}\[(label)\]: *(?:\n[ \t]*)?([^<\s][^\s]*|<(?:\\.|[^\n<>\\])*>)(?:(?: +(?:\n[ \t]*)?| *\n[ \t]*)(title))? *(?:\n+|$)/).replace(`label`,r1).replace(`title`,/(?:"(?:\\[^\n]|\\(?=\n)|[^"\\\n]|\n(?![ \t]*\n))*"|'(?:\\[^\n]|\\(?=\n)|[^'\\\n]|\n(?![ \t]*\n))*'|\((?:\\[^\n]|\\(?=\n)|[^()\\\n]|\n(?![ \t]*\n))*\))/).getRegex()
,a1=K(/^(bull)([ \t][^\n]*?)?(?:\n|$)/).replace(/bull/g,x_).getRegex()
,o1=/<!--(?:-?>|[\s\S]*?(?:-->|$))/
,s1=K(`^ {0,3}(?:<(script|pre|style|textarea)(?:[\\s>]|$)[\\s\\S]*?(?:</(?:script|pre|style|textarea)>[^\\n]*\\n*|$)|comment[^\\n]*(\\n+|$)|<(?=\\?)[\\s\\S]*?(?:\\?>[^\\n]*\\n*|$)|<![A-Z][\\s\\S]*?(?:>[^\\n]*\\n*|$)|<!\\[CDATA\\[[\\s\\S]*?(?:\\]\\]>[^\\n]*\\n*|$)|</?(tag)(?:[ \\t]+|\\n|/?>|$)[\\s\\S]*?(?:(?:\\n[ 	]*)+\\n|$)|<(?!(?:script|pre|style|textarea)(?![a-z0-9-]))([a-z][a-z0-9-]*)(?:attribute)*?[ \\t]*/?>(?=[ \\t]*(?:\\n|$))[\\s\\S]*?(?:(?:\\n[ 	]*)+\\n|$)|</[a-z][a-z0-9-]*[ \\t]*>(?=[ \\t]*(?:\\n|$))[\\s\\S]*?(?:(?:\\n[ 	]*)+\\n|$))`,`i`).replace(`comment`,o1).replace(`tag`,S_).replace(`attribute`,/[ \t]+[a-zA-Z:_][\w.:-]*(?:[ \t]*=[ \t]*"[^"\n]*"|[ \t]*=[ \t]*'[^'\n]*'|[ \t]*=[ \t]*[^\s"'=<>`]+)?/).getRegex()
,c1=(e,t=b_)=>K(t1).replace(`hr`,v_).replace(`heading`,t).replace(`|lheading`,``).replace(`|table`,``).replace(`blockquote`,` {0,3}>`).replace(`fences`," {0,3}(?:`{3,}(?=[^`\\n]*(?:\\n|$))|~~~)[^\\n]*(?:\\n|$)").replace(`list`,e).replace(`html`,C_).getRegex()
,l1=c1(q.listInterruptsParagraph)
,u1=/ {0,3}(?:[*+-]|\d{1,9}[.)])(?:[ \t]|\n|$)/
,d1=c1(u1)
,f1=/ {0,3}> ?(?:(?!blank)(paragraph)|[^\n]*)(?:\n|$)/
,p1=e=>K(/^(first)(?:next)*/).replace(`first`,K(f1).replace(`blank`,/[ \t]*(?:\n|$)| {4}/).getRegex()).replace(`next`,K(f1).replace(`blank`,/[ \t]*(?:\n|$)/).getRegex()).replace(/paragraph/g,e).getRegex()
,m1={blockquote:p1(d1),code:g_,def:i1,fences:__,heading:y_,hr:v_,html:s1,lheading:E_,lheadingAfterDef:K(E_).replace(`(?: {4}| {0,3}\\t)|`,``).getRegex(),list:a1,newline:h_,paragraph:l1,table:d_,text:n1}
,h1=K(m_+`(?:\\n((?:(?! *\\n|hr|heading|blockquote|code|fences|list|html).*(?:\\n|$))*)\\n*|$)`).replace(`hr`,v_).replace(`heading`,b_).replace(`blockquote`,` {0,3}>`).replace(`code`,`(?: {4}| {0,3}	)[^\\n]`).replace(`fences`," {0,3}(?:`{3,}(?=[^`\\n]*(?:\\n|$))|~~~)[^\\n]*(?:\\n|$)").replace(`list`,u1).replace(`html`,C_).getRegex()
,g1={...m1,lheading:e1,lheadingAfterDef:K(e1).replace(`(?: {4}| {0,3}\\t)|`,``).getRegex(),table:h1,paragraph:K(t1).replace(`hr`,v_).replace(`heading`,b_).replace(`|lheading`,``).replace(`table`,q.tableHeader).replace(`blockquote`,` {0,3}>`).replace(`fences`," {0,3}(?:`{3,}(?=[^`\\n]*(?:\\n|$))|~~~)[^\\n]*(?:\\n|$)").replace(`list`,q.listInterruptsParagraph).replace(`html`,C_).getRegex()}
,_1=/ {0,3}#{1,6}(?:\s|$)/
,v1=T_(_1,/bull /)
,y1={...m1,blockquote:p1(c1(u1,_1)),html:K(`^ *(?:comment(?: *\\n|\\s*$)|<(tag)[\\s\\S]+?</\\1>(?: *\\n{2,}|\\s*$)|<tag(?:"[^"]*"|'[^']*'|\\s[^'"/>\\s]*)*?/?>(?: *\\n{2,}|\\s*$))`).replace(`comment`,o1).replace(/tag/g,`(?!(?:a|em|strong|small|s|cite|q|dfn|abbr|data|time|code|var|samp|kbd|sub|sup|i|b|u|mark|ruby|rt|rp|bdi|bdo|span|br|wbr|ins|del|img)\\b)\\w+(?!:|[^\\w\\s@]*@)\\b`).getRegex(),def:/^ *\[([^\]]+)\]: *<?([^\s>]+)>?(?: +(["(][^\n]+[")]))? *(?:\n+|$)/,heading:/^(#{1,6})(.*)(?:\n+|$)/,fences:d_,lheading:/^(.+?)\n {0,3}(=+|-+) *(?:\n+|$)/,paragraph:K(t1).replace(`hr`,v_).replace(`heading`,` *#{1,6} *[^
]`).replace(`|table`,``).replace(`blockquote`,` {0,3}>`).replace(`|fences`,``).replace(`|list`,``).replace(`|html`,``).replace(`lheading`,v1).getRegex()}
,b1=/^\\([!"#$%&'()*+,\-./:;<=>?@\[\]\\^_`{|}~])/
,x1=/^(`+)([^`]|[^`][\s\S]*?[^`])\1(?!`)/
,S1=/^( {2,}|\\)\n(?!\s*$)[ \t]*/
,C1=/^(`+|[^`])(?:(?= {2,}\n)|[\s\S]*?(?:(?=[\\<!\[`*_]|\b_|$)|[^ ](?= {2,}\n)))/
,w1=/[\p{P}\p{S}]/u
,T1=/[\s\p{P}\p{S}]/u
,E1=/[^\s\p{P}\p{S}]/u
,e0=K(/^((?![*_])punctSpace)/,`u`).replace(/punctSpace/g,T1).getRegex()
,t0=/[\p{Pi}\p{Ps}"']/u
,n0=/(?!~)[\p{P}\p{S}]/u
,r0=/(?!~)[\s\p{P}\p{S}]/u
,i0=/(?:[^\s\p{P}\p{S}]|~)/u
,a0=K(/link|precode-code|html/,`g`).replace(`link`,/\[(?:[^\[\]`]|(?<a>`+)[^`]+\k<a>(?!`))*?\]\((?:\\[\s\S]|[^\\\(\)]|\((?:\\[\s\S]|[^\\\(\)])*\))*\)/).replace(`precode-`,p_?"(?<!`)()":"(^^|[^`])").replace(`code`,/(?<b>`+)[^`]+\k<b>(?!`)/).replace(`html`,/<(?! )(?:[^<>]*?>|(?=[^<>]*<))/).getRegex()
,o0=/^(?:\*+(?:((?!\*)punct)|([^\s*]))?)|^_+(?:((?!_)punct)|([^\s_]))?/
,s0=K(o0,`u`).replace(/punct/g,w1).getRegex()
,c0=K(o0,`u`).replace(/punct/g,n0).getRegex()
,l0=K(/^(?:\*+(?:((?!\*)(?!openQuote)punct)|([^\s*]))?)|^_+(?:((?!_)(?!openQuote)punct)|([^\s_]))?/,`u`).replace(/openQuote/g,t0).replace(/punct/g,w1).getRegex()
,u0=`^[^_*]*?__[^_*]*?\\*[^_*]*?(?=__)|[^*]+(?=[^*])|(?!\\*)punct(\\*+)(?=[\\s]|$)|notPunctSpace(\\*+)(?!\\*)(?=punctSpace|$)|(?!\\*)punctSpace(\\*+)(?=notPunctSpace)|[\\s](\\*+)(?!\\*)(?=punct)|(?!\\*)punct(\\*+)(?!\\*)(?=punct)|notPunctSpace(\\*+)(?=notPunctSpace)`
,d0=K(u0,`gu`).replace(/notPunctSpace/g,E1).replace(/punctSpace/g,T1).replace(/punct/g,w1).getRegex()
,f0=K(u0,`gu`).replace(/\(\?=\[\\s\]\|\$\)/g,`(?=~*(?:[\\s]|$))`).replace(/\(\?=punctSpace\|\$\)/g,`(?=~*(?:punctSpace|$))`).replace(/\(\?=notPunctSpace\)/g,`(?=~*${E1.source})`).replace(/\(\?=punct\)/g,`(?=~*punct)`).replace(/notPunctSpace/g,i0).replace(/punctSpace/g,r0).replace(/punct/g,n0).getRegex()
,p0=K(`^[^_*]*?__[^_*]*?\\*[^_*]*?(?=__)|[^*]+(?=[^*])|(?!\\*)punct(\\*+)(?=[\\s]|$)|notPunctSpace(\\*+)(?!\\*)(?=punctSpace|$)|(?!\\*)[\\s](\\*+)(?=notPunctSpace)|[\\s](\\*+)(?!\\*)(?=punct)|(?!\\*)punct(\\*+)(?!\\*)(?=punct)|(?:(?!\\*)punct|notPunctSpace)(\\*+)(?!\\*)(?=notPunctSpace)`,`gu`).replace(/notPunctSpace/g,E1).replace(/punctSpace/g,T1).replace(/punct/g,w1).getRegex()
,m0=K(`^[^_*]*?\\*\\*[^_*]*?_[^_*]*?(?=\\*\\*)|[^_]+(?=[^_])|(?!_)punct(_+)(?=[\\s]|$)|notPunctSpace(_+)(?!_)(?=punctSpace|$)|(?!_)punctSpace(_+)(?=notPunctSpace)|[\\s](_+)(?!_)(?=punct)|(?!_)punct(_+)(?!_)(?=punct)`,`gu`).replace(/notPunctSpace/g,E1).replace(/punctSpace/g,T1).replace(/punct/g,w1).getRegex()
,h0=K(`^[^_*]*?\\*\\*[^_*]*?_[^_*]*?(?=\\*\\*)|[^_]+(?=[^_])|(?!_)punct(_+)(?=[\\s]|$)|notPunctSpace(_+)(?!_)(?=punctSpace|$)|(?!_)[\\s](_+)(?=notPunctSpace)|[\\s](_+)(?!_)(?=punct)|(?!_)punct(_+)(?!_)(?=punct)|(?:(?!_)punct|notPunctSpace)(_+)(?!_)(?=notPunctSpace)`,`gu`).replace(/notPunctSpace/g,E1).replace(/punctSpace/g,T1).replace(/punct/g,w1).getRegex()
,g0=K(/^~~?(?:((?!~)punct)|[^\s~])/,`u`).replace(/punct/g,w1).getRegex()
,_0=K(`^[^~]+(?=[^~])|(?!~)punct(~~?)(?=[\\s]|$)|notPunctSpace(~~?)(?!~)(?=punctSpace|$)|(?!~)punctSpace(~~?)(?=notPunctSpace)|[\\s](~~?)(?!~)(?=punct)|(?!~)punct(~~?)(?!~)(?=punct)|notPunctSpace(~~?)(?=notPunctSpace)`,`gu`).replace(/notPunctSpace/g,E1).replace(/punctSpace/g,T1).replace(/punct/g,w1).getRegex()
,v0=/\\([!"#$%&'()*+,\-./:;<=>?@\[\]\\^_`{|}~])/g
,y0=K(/(`+)(?:[^`]|[^`][\s\S]*?[^`])\1(?!`)|`+|\\(punct)/,`gu`).replace(/punct/g,w1).getRegex()
,b0=K(/^<(scheme:[^ \x00-\x1f<>]*|email)>/).replace(`scheme`,/[a-zA-Z][a-zA-Z0-9+.-]{1,31}/).replace(`email`,/[a-zA-Z0-9.!#$%&'*+/=?^_`{|}~-]+(@)[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?(?:\.[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?)+(?![-_])/).getRegex()
,x0=K(o1).replace(`(?:-->|$)`,`-->`).getRegex()
,S0=K(`^comment|^</[a-zA-Z][a-zA-Z0-9-]*\\s*>|^<[a-zA-Z][a-zA-Z0-9-]*(?:attribute)*?\\s*/?>|^<\\?[\\s\\S]*?\\?>|^<![a-zA-Z]+\\s[\\s\\S]*?>|^<!\\[CDATA\\[[\\s\\S]*?\\]\\]>`).replace(`comment`,x0).replace(`attribute`,/\s+[a-zA-Z:_][\w.:-]*(?:\s*=\s*"[^"]*"|\s*=\s*'[^']*'|\s*=\s*[^\s"'=<>`]+)?/).getRegex()
,C0=/\[(?:\\[\s\S]|[^\[\]\\])*\]/
,w0=K(/(?:\[(?:brackets|\\[\s\S]|[^\[\]\\])*\]|\\[\s\S]|`+(?!`)[^`]*?`+(?!`)|``+(?=\])|[^\[\]\\`])*?/).replace(`brackets`,C0).getRegex()
,T0=/\\[^ \t\n\x00-\x1f]|\\(?=[ \t\n])|[^ \t\n\x00-\x1f\\()]/
,E0=K(/\((?:char)*\)/).replace(`char`,T0).getRegex()
,ev=K(/\((?:char|p1)*\)/).replace(`char`,T0).replace(`p1`,E0).getRegex()
,tv=K(/\((?:char|p2)*\)/).replace(`char`,T0).replace(`p2`,ev).getRegex()
,nv=K(/(?!<)(?:char|p3)+/).replace(`char`,T0).replace(`p3`,tv).getRegex()
,rv=K(/^!?\[(label)\]\([ \t\n]*(href)(?:(?:[ \t]+(?:\n[ \t]*)?|\n[ \t]*)(title))?[ \t\n]*\)/).replace(`label`,w0).replace(`href`,K(/<(?:\\.|[^\n<>\\])*>|bareHref|(?=\))/).replace(`bareHref`,nv).getRegex()).replace(`title`,/"(?:\\[\s\S]|[^"\\])*"|'(?:\\[\s\S]|[^'\\])*'|\((?:\\[\s\S]|[^()\\])*\)/).getRegex()
,iv=K(/^!?\[(label)\]\[(ref)\]/).replace(`label`,w0).replace(`ref`,r1).getRegex()
,av=K(/^!?\[(ref)\](?:\[\])?/).replace(`ref`,r1).getRegex()
,ov=/(?!\s*\])(?:\\[\s\S]|[^\[\]\\]){1,999}/
,sv=K(/(?:[^\[\]\\`]*(?:\[(?:brackets|\\[\s\S]|[^\[\]\\])*\]|\\[\s\S]|`+(?!`)[^`]*?`+(?!`)|``+(?=\]))){0,999}?[^\[\]\\`]*?/).replace(`brackets`,C0).getRegex()
,cv=K(`reflink|nolink(?!\\()`,`g`).replace(`reflink`,K(/^!?\[(label)\]\[(ref)\]/).replace(`label`,sv).replace(`ref`,ov).getRegex()).replace(`nolink`,K(/^!?\[(ref)\](?:\[\])?/).replace(`ref`,ov).getRegex()).getRegex()
,lv=/[hH][tT][tT][pP][sS]?|[fF][tT][pP]/
,uv=/[a-zA-Z0-9-_]+(?:\.[a-zA-Z0-9-_]*[a-zA-Z0-9])+(?![\w-])/
,dv=K(/[A-Za-z0-9._+-]+@domain/).replace(`domain`,uv).getRegex()
,fv=K(/(?:mailto:email|xmpp:email(?:\/[A-Za-z0-9@.]+)?)/).replace(/email/g,dv).getRegex()
,pv={_backpedal:d_,anyPunctuation:v0,anyPunctuationOutsideCode:y0,autolink:b0,blockSkip:a0,br:S1,code:x1,del:d_,delLDelim:d_,delRDelim:d_,emStrongLDelim:s0,emStrongRDelimAst:d0,emStrongRDelimUnd:m0,escape:b1,link:rv,nolink:av,punctuation:e0,reflink:iv,reflinkSearch:cv,tag:S0,text:C1,url:d_}
,mv={...pv,emStrongLDelim:l0,emStrongRDelimAst:p0,emStrongRDelimUnd:h0,link:K(/^!?\[(label)\]\((.*?)\)/).replace(`label`,w0).getRegex(),reflink:K(/^!?\[(label)\]\s*\[([^\]]*)\]/).replace(`label`,w0).getRegex()}
;function hv(e){return K(/^(?:emailHead[^a-zA-Z0-9](?=emailProtocol)|(`+|~+|[^`~])(?:(?=[`~])|(?= {2,}\n)|emailAhead[\s\S]*?(?:(?=[\\<!\[`*~_]|\b_|protocolStart(?:protocol):\/\/|wwwStart|$)|[^ ](?= {2,}\n)|[^a-zA-Z0-9](?=emailProtocol)emailTail)))/).replace(`emailHead`,e?/[A-Za-z0-9.+-]+(?=@)|/:``).replace(`emailAhead`,e?/(?=[a-zA-Z0-9.!#$%&'*+\/=?_`{\|}~-]+@)|/:``).replace(`emailTail`,e?/|[^a-zA-Z0-9.!#$%&'*+\/=?_`{\|}~-](?=[a-zA-Z0-9.!#$%&'*+\/=?_`{\|}~-]+@)/:``).replace(`protocolStart`,p_?`(?<![a-zA-Z])`:``).replace(`protocol`,lv).replace(/emailProtocol/g,/(?:mailto|xmpp):/).replace(`wwwStart`,p_?`(?<![^\\s*_~(])www\\.`:`www\\.`).getRegex()}
function gv(e){return K(e).replace(`\\b_`,`\\b_| {2,}\\n`).replace(/\{2,\}/g,`*`).getRegex()}
var _v={...pv,emStrongRDelimAst:f0,emStrongLDelim:c0,delLDelim:g0,delRDelim:_0,url:K(/^emailProtocol|^((?:protocol):\/\/|www\.)(?:[a-zA-Z0-9\-]+\.?)+[^\s<]*|^email/).replace(`emailProtocol`,fv).replace(`protocol`,lv).replace(`email`,K(dv).replace(`@`,`(@)`).getRegex()).getRegex(),_backpedal:/(?:[^?!.,:;*_'"~()&]+|\([^)]*\)|&(?![a-zA-Z0-9]+;$)|[?!.,:;*_'"~)]+(?!$))+/,del:/^(~~?)(?=[^\s~])((?:\\[\s\S]|[^\\])*?(?:\\[\s\S]|[^\s~\\]))\1(?=[^~]|$)/,text:hv(!0)}
,vv={..._v,br:K(S1).replace(`{2,}`,`*`).getRegex(),text:gv(_v.text)}
,yv={bare:K(/(^|[^A-Za-z0-9._+-])[A-Za-z0-9._+-]+(?=@domain)/,`g`).replace(`domain`,uv).getRegex(),urlStart:K(/^(?:(?:protocol):\/\/|www\.[a-zA-Z0-9-]|(?:mailto|xmpp):)/).replace(`protocol`,lv).getRegex(),text:hv(!1)}
,bv={...yv,text:gv(yv.text)}
;function xv(e){if(e.url===_v.url){if(e.text===_v.text)return yv;if(e.text===vv.text)return bv}}
var Sv={normal:m1,gfm:g1,pedantic:y1}
,Cv={normal:pv,gfm:_v,breaks:vv,pedantic:mv}
,wv={"&":`&amp;`,"<":`&lt;`,">":`&gt;`,'"':`&quot;`,"'":`&#39;`}
,Tv=e=>wv[e]
;function J(e,t){if(t){if(q.escapeTest.test(e))return e.replace(q.escapeReplace,Tv)}else if(q.escapeTestNoEncode.test(e))return e.replace(q.escapeReplaceNoEncode,Tv);return e}
function Ev(e){return q.numericCharacterReference.test(e)?e.replace(q.numericCharacterReferenceOrAmpersand,(e,t,n)=>{if(t===void 0&&n===void 0)return`&amp;`;let r=t===void 0?Number.parseInt(n,16):Number.parseInt(t,10)
;return r===0||r>1114111||r>=55296&&r<=57343?`�`:r===38?`&amp;`:String.fromCodePoint(r)}):e}
function ey(e){try{e=encodeURI(e).replace(q.percentDecode,`%`)
}catch{return null}return e}
function ty(e,t){let n=e.replace(q.findPipe,(e,t,n)=>{let r=!1
,i=t
;for(;--i>=0&&n[i]===`\\`;)r=!r;
return r?`|`:` |`}).split(q.splitPipe)
;if(q.tableContent.test(n[0])||n.shift(),n.length>0&&!q.tableContent.test(n[n.length-1])&&n.pop(),t){if(n.length>t)n.splice(t);
else for(;n.length<t;)n.push(``)
}for(let e=0
;e<n.length;e++){let t=n[e]
,r=t.search(q.tableContent)
;if(r===-1){n[e]=``;
continue}let i=t.length
;for(;!q.tableContent.test(t[i-1]);)i--;
n[e]=t.slice(r,i).replace(q.slashPipe,`|`)
}return n}
function ny(e,t,n){let r=e.length
;if(r===0)return``;let i=0
;for(;i<r;){let a=e.charAt(r-i-1)
;if(a===t&&!n)i++;
else if(a!==t&&n)i++;
else break}return e.slice(0,r-i)}
function ry(e){let t=e.length
;for(;t>0;){let n=e.charCodeAt(t-1)
;if(n!==32&&n!==9&&n!==10)break;t--
}return e.slice(0,t)}
function iy(e){let t=e.split(`
`)
,n=t.length-1
;for(;n>=0&&q.blankLine.test(t[n]);)n--;
return t.length-n<=2?e:t.slice(0,n+1).join(`
`)}
function ay(e,t=!1){let n=t?q.multipleSpaceGlobal:q.multipleSpaceTabGlobal
;return e.trim().replace(n,` `).toLowerCase().toUpperCase().toLowerCase()}
function oy(e,t){if(e.indexOf(t[0])===-1&&e.indexOf(t[1])===-1)return-1;let n=0
;for(let r=0
;r<e.length;r++)if(e[r]===`\\`)r++;
else if(e[r]===t[0])n++;
else if(e[r]===t[1]&&--n<0)return r;return n>0?-2:-1}
var sy=new WeakMap
;function cy(e){let t={"*":-1,_:-1}
,n=-1
,r=e.length
;for(let i=0
;i<r;i++){let a=e[i]
;if(a!==`*`&&a!==`_`&&a!==`~`)continue;let o=i===0?`
`:e[i-1]
,s=i+1
;for(;s<r&&e[s]===a;)s++;
o!==` `&&o!==`	`&&o!==`
`&&o!==`\r`&&o!==`\f`&&(a===`~`?n=i:t[a]=i),i=s-1
}return{maskedSrc:e,lastPossibleEmStrongCloserIndex:t,lastPossibleDelCloserIndex:n}}
function ly(e){let t=sy.get(e)
;t&&(t.pop(),t.length===0&&sy.delete(e))
}
function uy(e,t,n){let r=sy.get(e)?.at(-1)
;return r&&r.maskedSrc===t?r.lastPossibleEmStrongCloserIndex[n]:cy(t).lastPossibleEmStrongCloserIndex[n]}
function dy(e,t){let n=sy.get(e)?.at(-1)
;return n&&n.maskedSrc===t?n.lastPossibleDelCloserIndex:cy(t).lastPossibleDelCloserIndex}
function fy(e,t=0){let n=t
,r=``
;for(let t
 of e)if(t===`	`){let e=4-n%4
;r+=` `.repeat(e),n+=e
}else r+=t,n++;
return r}
function py(e){let t
,n=!1
;return e.map(e=>{if(n)return e;let{depth:r,expanded:i,keptIndent:a,content:o}=my(e,t?.depth??1/0)
;if(t?.depth!==r&&(t=void 0),t){let e=q.blockquoteFenceClose.exec(o)?.[1]
;return!e||e[0]!==t.marker[0]||e.length<t.marker.length?a:(t=void 0,i)}if(n=q.blockquoteListItemStart.test(o))return e;let s=q.blockquoteFenceOpen.exec(o)?.[1]
;return s&&(t={marker:s,depth:r}),i}).join(`
`)}
function my(e,t){let n=0
,r=0
,i=0
,a=0
,o=``
;for(;i<t;){let t=n
,s=r
;for(;e[t]===` `||e[t]===`	`;)s+=hy(e[t],s),t++;
if(e[t]!==`>`||s-a>3)break;o+=` `.repeat(s-r)+`>`,i++,n=t+1,r=s+1,a=e[n]===` `||e[n]===`	`?r+1:r
}if(i===0)return{depth:i,expanded:e,keptIndent:e,content:e};let s=``
,c=``
;for(;(e[n]===` `||e[n]===`	`)&&r<a+4;){let t=hy(e[n],r)
;s+=` `.repeat(t),c+=r<a&&t>1?` `.repeat(t):e[n],r+=t,n++
}let l=e.slice(n)
;return{depth:i,expanded:o+s+l,keptIndent:o+c+l,content:` `.repeat(Math.max(0,r-a))+l}}
function hy(e,t){return e===`	`?4-t%4:1}
function gy(e,t){let n=``
;for(let r=0
;r<e.length;r++){if(e[r]==="`"){let i=t.inline.code.exec(e.slice(r))
;if(i){n+=i[0],r+=i[0].length-1;
continue}}e[r]===`\\`&&(e[r+1]===`[`||e[r+1]===`]`)?(n+=e[r+1],r++):n+=e[r]
}return n}
function _y(e,t,n,r,i){let a=t.href
,o=t.title||null
,s=gy(e[1],i)
,c=e[0].charAt(0)===`!`
,l=r.state.inLink
,u=r.state.linkEmitted
,d=r.state.inRawBlock
;r.state.inLink=!0,r.state.linkEmitted=!1;
let f=r.inlineTokens(e[1])
,p=r.state.linkEmitted
;if(r.state.linkEmitted=u,r.state.inLink=l,!c){if(p){r.state.inRawBlock=d;
return}r.state.linkEmitted=!0
}return{type:c?`image`:`link`,raw:n,href:a,title:o,text:s,tokens:f}}
function vy(e,t,n,r){let i=n.other.indentCodeCompensation.exec(e)
;if(i===null)return t;let a=i[1].length
;return t.split(`
`).map(t=>{let i=n.other.beginningSpace.exec(t)
;if(i===null)return t;let[o]=i
,s=o.indexOf(`	`)
;if(s!==-1&&s<a){if(r)return` `.repeat(4-a)+t.slice(s+1);if(e[a]===`~`)return t}return t.slice(Math.min(o.length,a))}).join(`
`)}
function yy(e,t,n){if(e===`?`)return e;if(e){let r=n.other.blockquoteFenceClose.exec(t)
;return r&&r[1][0]===e[0]&&r[1].length>=e.length?``:e}let r=0
;for(;r<3&&t[r]===` `;)r++;
return t[r]===`<`||n.other.blockquoteStart.test(t)||n.other.blockquoteListItemStart.test(t)?`?`:t[r]!=="`"&&t[r]!==`~`?``:n.other.blockquoteFenceOpen.exec(t)?.[1]??``}
function by(e,t,n){let r=e
,i
;for(;!t.test(r)&&(i=n.other.nestedBlockMarker.exec(r));)r=r.slice(i[0].length);
return r}
function xy(e,t,n,r){if(!t.includes(`<`))return!1;for(let i=0
;i<t.length;i++){if(t[i]===`\\`){i++;
continue}if(t[i]==="`"){let e=r.inline.code.exec(t.slice(i))
;if(e){i+=e[0].length-1;
continue}}if(t[i]!==`<`)continue;let a=e.slice(n+i)
,o=r.inline.tag.exec(a)||r.inline.autolink.exec(a)
;if(o){if(o[0].length>t.length-i)return!0;i+=o[0].length-1
}}return!1}
var Sy=class{constructor(t){e(this,`options`,void 0),e(this,`rules`,void 0),e(this,`lexer`,void 0),this.options=t||l_
}
space(e){let t=this.rules.block.newline.exec(e)
;if(t&&t[0].length>0)return{type:`space`,raw:t[0]}}
code(e){if(!this.options.pedantic&&this.lexer?.state.lastToken?.type===`def`)return;let t=this.rules.block.code.exec(e)
;if(t){let e=this.options.pedantic?t[0]:iy(t[0])
;return{type:`code`,raw:e,codeBlockStyle:`indented`,text:e.replace(this.rules.other.codeRemoveIndent,``)}}}
fences(e){let t=this.rules.block.fences.exec(e)
;if(t){let e=t[0]
,n=vy(e,t[3]||``,this.rules,this.lexer.state.top&&!this.lexer.state.inBlockquote)
;t[3]!==void 0&&(n===``||n.endsWith(`
`))&&(n+=`
`);
let r=t[2]
;if(r){let e=0
,t=r.length
;for(;e<t&&(r[e]===` `||r[e]===`	`);)e++;
for(;t>e&&(r[t-1]===` `||r[t-1]===`	`);)t--;
r=r.slice(e,t).replace(this.rules.inline.anyPunctuation,`$1`)
}return{type:`code`,raw:e,lang:r,text:n}}}
heading(e){let t=this.rules.block.heading.exec(e)
;if(t){let e=t[2].trim()
;if(this.rules.other.endingHash.test(e)){let t=ny(e,`#`)
;(this.options.pedantic||!t||this.rules.other.endingSpaceTabChar.test(t))&&(e=t.trim())
}return{type:`heading`,raw:ny(t[0],`
`),depth:t[1].length,text:e,tokens:this.lexer.inline(e)}}}
hr(e){let t=this.rules.block.hr.exec(e)
;if(t)return{type:`hr`,raw:ny(t[0],`
`)}}
blockquote(e){let t=this.rules.block.blockquote.exec(e)
;if(t){let e=ny(t[0],`
`).split(`
`)
,n=``
,r=``
,i=[]
;for(;e.length>0;){let t=!1
,a=[]
,o=0
;for(;o<e.length;o++)if(this.rules.other.blockquoteStart.test(e[o]))a.push(e[o]),t=!0;
else if(!t)a.push(e[o]);
else break;e=e.slice(o);
let s=a.join(`
`)
,c=(this.lexer.state.top&&!this.lexer.state.inBlockquote&&s.includes(`	`)?py(a):s).replace(this.rules.other.blockquoteMarkerWhitespace,(e,t,n)=>n.startsWith(` `)?t+` `+n.slice(1):t+fy(n,t.length)).replace(this.rules.other.blockquoteSetextReplace,`
    $1`).replace(this.rules.other.blockquoteSetextReplace2,``)
;n=n?`${n}
${s}`:s,r=r?`${r}
${c}`:c;
let l=this.lexer.state.top
,u=this.lexer.state.inBlockquote
,d=this.lexer.state.lastToken
;if(this.lexer.state.top=!0,this.lexer.state.inBlockquote=!0,this.lexer.blockTokens(c,i,!0),this.lexer.state.top=l,this.lexer.state.inBlockquote=u,e.length===0)break;let f=i.length-1
;for(;!this.options.pedantic&&f>=0&&i[f].type===`space`;)f--;
let p=i[f]
,m=i.slice(f+1).map(e=>e.raw).join(``)
;if(p?.type===`code`||p?.type===`heading`||p?.type===`hr`||p?.type===`html`||p?.type===`table`)break;if(p?.type===`blockquote`){let t=p
,a=e.join(`
`)
,o=t.raw+m+`
`+a.replace(this.rules.other.blockquoteSetextReplace2,``)
;this.lexer.state.inBlockquote=!0,this.lexer.state.lastToken=i[f-1];
let s=this.blockquote(o)
;this.lexer.state.inBlockquote=u,this.lexer.state.lastToken=d,i.splice(f,i.length-f,s);
let c=o.slice(s.raw.length)
,l=c.startsWith(`
`)?c.slice(1):c
,h=l?l.split(`
`).length:0
,g=h?e.slice(0,-h):e
;if(g.length>0&&(n=`${n}
${g.join(`
`)}`),r=r.substring(0,r.length-m.length-t.text.length)+s.text,e=e.slice(g.length),e.length>0&&this.rules.other.blockquoteStart.test(e[0]))continue;break}if(p?.type===`list`){let t=p
,a=e=>(e.includes(`	`)?e.replace(this.rules.other.blockquoteMarkerWhitespace,(e,t,n)=>n.startsWith(` `)?t+` `+n.slice(1):t+fy(n,t.length)):e).replace(this.rules.other.blockquoteSetextReplace2,``)
,o=t.raw+m+`
`+a(e.join(`
`))
;this.lexer.state.inBlockquote=!0,this.lexer.state.lastToken=i[f-1];
let s=this.list(o)
;this.lexer.state.top=l,this.lexer.state.inBlockquote=u,this.lexer.state.lastToken=d,i.splice(f,i.length-f,s);
let c=t.raw.length+m.length
,h=s.raw.length>c?o.slice(c+1,s.raw.length).split(`
`).length:0
;if(h>0){let t=e.slice(0,h).join(`
`)
;n=`${n}
${t}`,r=`${r}
${a(t)}`
}if(e=e.slice(h),e.length>0&&!this.rules.other.blockquoteStart.test(e[0]))break}}return{type:`blockquote`,raw:n,tokens:i,text:r}}}
list(e){let t=this.rules.block.list.exec(e)
;if(t){if(!this.options.pedantic&&this.lexer.state.lastToken?.type===`text`&&!this.rules.other.listInterruptsParagraph.test(e))return;let n=e
,r=()=>n.length-e.length
,i=t[1].trim()
,a=i.length>1
,o={type:`list`,raw:``,ordered:a,start:a?+i.slice(0,-1):``,loose:!1,items:[]}
;i=a?`\\d{1,9}\\${i.slice(-1)}`:`\\${i}`,this.options.pedantic&&(i=a?i:`[*+-]`);
let s=this.rules.other.listItemRegex(i)
,c=!1
;for(;e;){let i=!1
,a=``
;if(!(t=s.exec(e))||this.rules.block.hr.test(e))break;let l=r()
;e=e.substring(t[0].length);
let u=t[2].split(`
`,1)[0]
,d=t[1].length
,f=this.options.pedantic?fy(u,d):u.replace(this.rules.other.leadingSpaceTab,e=>fy(e,d))
,p=e.split(`
`,1)[0]
,m=this.rules.other.blankLine.test(f)
,h=0
;if(this.options.pedantic?(h=2,a=f.replace(this.rules.other.leadingSpaceTab,``)):m?h=d+1:(h=f.search(this.rules.other.nonSpaceChar),h=h>4?1:h,a=f.slice(h),f=a,h+=d),m&&this.rules.other.blankLine.test(p)){do e=e.substring(p.length+1),p=e.split(`
`,1)[0];
while(e&&this.rules.other.blankLine.test(p));i=!0
}if(!i){let t=this.rules.other.nextBulletRegex(h)
,n=this.rules.other.hrRegex(h)
,r=this.rules.other.fencesBeginRegex(h)
,i=this.options.pedantic?this.rules.other.pedanticHeadingBeginRegex(h):this.rules.other.headingBeginRegex(h)
,o=this.rules.other.htmlBeginRegex(h)
,s=this.rules.other.blockquoteBeginRegex(h)
,c=!1
,l=this.options.pedantic?-2:-1
,u=0
,d=0
,g=``
,_=0
;for(;e;){let ee=e.split(`
`,1)[0]
,v
;if(p=ee,this.options.pedantic?(p=p.replace(this.rules.other.listReplaceNesting,`  `),v=p):v=p.replace(this.rules.other.leadingSpaceTab,e=>fy(e)),r.test(p)||i.test(p)||o.test(p)||s.test(p)||t.test(p)||n.test(p))break;if(v.search(this.rules.other.nonSpaceChar)>=h||this.rules.other.blankLine.test(p))a+=`
`+v.slice(h),c=!1;
else{if(m)break;if(!this.options.pedantic&&!c&&g!==`?`){for(let e
 of a.slice(_).split(`
`))g=yy(g,e,this.rules);
if(_=a.length+1,g&&g!==`?`)break}if(l>-2&&d<=a.length){for(let e
 of a.slice(d).split(`
`)){let t=e.search(this.rules.other.nonSpaceChar)
;if(l>=0&&t>=0&&(t>=l+4||!this.rules.other.listTextInterrupt.test(e.slice(t))))continue;l=-1;
let r=e.includes(`	`)?e:by(e,n,this.rules)
,i=r.search(this.rules.other.nonSpaceChar)
;if(i<0||i>3)continue;let a=r.slice(i)
;if(!this.rules.other.listTextInterrupt.test(a))l=e.length-a.length,u=r===e?l+4:0;
else if("`~<".includes(a[0])){l=-2;
break}}d=a.length+1
}let e=f
;if(!this.options.pedantic&&!a.includes(`
`)&&!f.includes(`	`)&&(e=by(f,n,this.rules),this.rules.other.blankLine.test(e)))break;let t=!c&&e.replace(this.rules.other.tabCharGlobal,`    `).search(this.rules.other.nonSpaceChar)>=4
;if(!c){if(t&&l<0||r.test(e)||i.test(e)||o.test(e)||n.test(e))break;if(!this.options.pedantic){let e=f.replace(this.rules.other.nestedContainerMarkers,``)
;if(this.rules.block.fences.test(e)||this.rules.block.heading.test(e)||this.rules.block.hr.test(e))break}}let s=!this.options.pedantic&&this.rules.other.listSetextUnderline.test(p)&&(t||c||!p.includes(`	`)&&this.rules.block.lheading.test(`${f}
${p}`))?` `.repeat(t?u:l>=0&&!u?0:4)+p.trimStart():p
,h=!this.options.pedantic&&!c&&v.startsWith(`    `)?this.rules.block.list.exec(f):null
;if(h?.[2]){let e=h[1].length
,t=h[2].replace(this.rules.other.leadingSpaceTab,t=>fy(t,e))
,n=t.search(this.rules.other.nonSpaceChar)
;n>0&&n<=4&&!this.rules.other.nestedBlockMarker.test(t.slice(n))&&v.search(this.rules.other.nonSpaceChar)>=e+n&&this.rules.other.listInterruptsParagraph.test(v.slice(e+n))&&(s=`    ${v}`)
}a+=`
`+s,d=a.length+1,_=d,c=!0
}m=this.rules.other.blankLine.test(p),e=e.substring(ee.length+1),f=v.slice(h)
}}let g=n.slice(l,r())
;o.loose||(c?o.loose=!0:this.rules.other.doubleBlankLine.test(g)&&(c=!0)),o.items.push({type:`list_item`,raw:g,task:!!this.options.gfm&&this.rules.other.listIsTask.test(a),loose:!1,text:a,tokens:[]})
}let l=o.items.at(-1)
;if(l)l.raw=ry(l.raw),l.text=ry(l.text);
else return;o.raw=ry(n.slice(0,r()));
let u=[]
,d=this.lexer.state.top
;for(let e
 of o.items)if(this.lexer.state.top=!1,u.push(this.lexer.inlineQueue.length),e.tokens=this.lexer.blockTokens(e.text,[]),!o.loose){let t=e.tokens.filter(e=>e.type===`space`)
;o.loose=t.length>0&&t.some(e=>this.rules.other.anyLine.test(e.raw))
}this.lexer.state.top=d;
for(let e=0
;e<o.items.length;e++){let t=o.items[e]
,n=t.tokens[0]
;if(t.task&&(n?.type===`text`||n?.type===`paragraph`)){t.text=t.text.replace(this.rules.other.listReplaceTask,``),n.raw=n.raw.replace(this.rules.other.listReplaceTask,``),n.text=n.text.replace(this.rules.other.listReplaceTask,``);
let r=this.lexer.inlineQueue
;for(let t=u[e]
;t<r.length;t++)if(r[t].tokens===n.tokens){r[t].src=r[t].src.replace(this.rules.other.listReplaceTask,``);
break}let i=this.rules.other.listTaskCheckbox.exec(t.raw)
;if(i){let e={type:`checkbox`,raw:i[0]+` `,checked:i[0]!==`[ ]`}
;t.checked=e.checked,o.loose?n.tokens?(n.raw=e.raw+n.raw,n.text=e.raw+n.text,n.tokens.unshift(e)):t.tokens.unshift({type:`paragraph`,raw:e.raw,text:e.raw,tokens:[e]}):t.tokens.unshift(e)
}}else t.task&&=!1
}if(o.loose)for(let e
 of o.items){e.loose=!0;
for(let t
 of e.tokens)t.type===`text`&&(t.type=`paragraph`)
}return o}}
html(e){let t=this.rules.block.html.exec(e)
;if(t){let n=this.lexer.state.lastToken?.type
;if(!this.options.pedantic&&(n===`paragraph`||n===`text`)&&!this.rules.other.htmlBeginRegex(4).test(e))return;let r=iy(t[0])
;return{type:`html`,block:!0,raw:r,pre:t[1]===`pre`||t[1]===`script`||t[1]===`style`,text:r}}}
def(e){let t=this.rules.block.def.exec(e)
;if(t){if(!this.rules.other.startAngleBracket.test(t[2])&&oy(t[2],`()`)!==-1)return;let e=ay(t[1],this.options.pedantic)
,n=t[2]?t[2].replace(this.rules.other.hrefBrackets,`$1`).replace(this.rules.inline.anyPunctuation,`$1`):``
,r=t[3]?t[3].substring(1,t[3].length-1).replace(this.rules.inline.anyPunctuation,`$1`):t[3]
;return{type:`def`,tag:e,raw:ny(t[0],`
`),href:n,title:r}}}
table(e){let t
,n
;if(this.options.gfm&&!this.options.pedantic){let r=this.rules.other.tableHeader.exec(e)
;if(!r||!this.rules.other.tableDelimiter.test(r[2])||(t=ty(r[1]),n=r[2].replace(this.rules.other.tableAlignChars,``).split(`|`),t.length!==n.length))return}let r=this.rules.block.table.exec(e)
;if(!r||!this.rules.other.tableDelimiter.test(r[2]))return;t??=ty(r[1]),n??=r[2].replace(this.rules.other.tableAlignChars,``).split(`|`);
let i=this.rules.other.tableContent.test(r[3]??``)?r[3].replace(this.rules.other.tableRowBlankLine,``).split(`
`):[]
,a={type:`table`,raw:ny(r[0],`
`),header:[],align:[],rows:[]}
;if(t.length===n.length){for(let e
 of n)this.rules.other.tableAlignRight.test(e)?a.align.push(`right`):this.rules.other.tableAlignCenter.test(e)?a.align.push(`center`):this.rules.other.tableAlignLeft.test(e)?a.align.push(`left`):a.align.push(null);
for(let e=0
;e<t.length;e++)a.header.push({text:t[e],tokens:this.lexer.inline(t[e]),header:!0,align:a.align[e]});
for(let e
 of i)a.rows.push(ty(e,a.header.length).map((e,t)=>({text:e,tokens:this.lexer.inline(e),header:!1,align:a.align[t]})));
return a}}
lheading(e){let t=(!this.options.pedantic&&this.lexer?.state.lastToken?.type===`def`?this.rules.block.lheadingAfterDef:this.rules.block.lheading).exec(e)
;if(t){let e=t[1].trim()
;return!this.options.pedantic&&e.includes(`
`)&&(e=e.replace(this.rules.other.setextContinuationIndent,`
`)),{type:`heading`,raw:ny(t[0],`
`),depth:t[2].charAt(0)===`=`?1:2,text:e,tokens:this.lexer.inline(e)}}}
paragraph(e){let t=this.rules.block.paragraph.exec(e)
;if(t){let e=t[1].charAt(t[1].length-1)===`
`?t[1].slice(0,-1):t[1]
,n=e.indexOf(`
`)===-1&&e.charCodeAt(0)>32?e:e.replace(this.rules.other.leadingSpaceTabGlobal,``)
;return{type:`paragraph`,raw:t[0],text:n,tokens:this.lexer.inline(n)}}}
text(e){let t=this.rules.block.text.exec(e)
;if(t){let n=t[0]
,r=t[0]
,i=this.rules.other.textIndentedContinuation.exec(e.slice(n.length))
;return i&&(n+=i[0],r+=i[0].replace(this.rules.other.codeRemoveIndent,``)),{type:`text`,raw:n,text:r,tokens:this.lexer.inline(r)}}}
escape(e){if(e.charCodeAt(0)!==92)return;let t=this.rules.inline.escape.exec(e)
;if(t)return{type:`escape`,raw:t[0],text:t[1]}}
tag(e){if(e.charCodeAt(0)!==60)return;let t=this.rules.inline.tag.exec(e)
;if(t)return!this.lexer.state.inLink&&this.rules.other.startATag.test(t[0])?this.lexer.state.inLink=!0:this.lexer.state.inLink&&this.rules.other.endATag.test(t[0])&&(this.lexer.state.inLink=!1),!this.lexer.state.inRawBlock&&this.rules.other.startPreScriptTag.test(t[0])?this.lexer.state.inRawBlock=!0:this.lexer.state.inRawBlock&&this.rules.other.endPreScriptTag.test(t[0])&&(this.lexer.state.inRawBlock=!1),{type:`html`,raw:t[0],inLink:this.lexer.state.inLink,inRawBlock:this.lexer.state.inRawBlock,block:!1,text:t[0]}}
link(e){if(this.lexer.state.linkParenPossible===!1)return;let t=e.charCodeAt(0)
;if(t!==91&&t!==33)return;let n=this.rules.inline.link.exec(e)
;if(n){let t=n[0].charAt(0)===`!`?2:1
;if(!this.options.pedantic&&xy(e,n[1],t,this.rules))return;let r=n[2].trim()
;if(!this.options.pedantic&&this.rules.other.startAngleBracket.test(r)){if(!this.rules.other.endAngleBracket.test(r))return;let e=ny(r.slice(0,-1),`\\`)
;if((r.length-e.length)%2==0)return}else{let e=oy(n[2],`()`)
;if(e===-2)return;if(e>-1){let t=(n[0].charAt(0)===`!`?5:4)+n[1].length+e
;n[2]=n[2].substring(0,e),n[0]=n[0].substring(0,t).trim(),n[3]=``
}}let i=ny(n[0].slice(0,-1),`\\`)
;if((n[0].length-i.length)%2==0)return;let a=n[2]
,o=``
;if(this.options.pedantic){let e=this.rules.other.pedanticHrefTitle.exec(a)
;e&&(a=e[1],o=e[3])
}else o=n[3]?n[3].slice(1,-1):``;
return this.options.pedantic&&(a=a.trim()),this.rules.other.startAngleBracket.test(a)&&(a=this.options.pedantic&&!this.rules.other.endAngleBracket.test(r)?a.slice(1):a.slice(1,-1)),_y(n,{href:a&&a.replace(this.rules.inline.anyPunctuation,`$1`),title:o&&o.replace(this.rules.inline.anyPunctuation,`$1`)},n[0],this.lexer,this.rules)}}
reflink(e,t){let n=e.charCodeAt(0)
,r
;if((n===91||n===33)&&((r=this.rules.inline.reflink.exec(e))||(r=this.rules.inline.nolink.exec(e)))){let n=r[0].charAt(0)===`!`?2:1
;if(!this.options.pedantic&&xy(e,r[1],n,this.rules))return;let i=t[ay(r[2]||r[1],this.options.pedantic)]
;if(!i){let e=r[0].charAt(0)
;return{type:`text`,raw:e,text:e}}return _y(r,i,r[0],this.lexer,this.rules)}}
emStrong(e,t,n=``){let r=this.rules.inline.emStrongLDelim.exec(e)
;if(!r||!r[1]&&!r[2]&&!r[3]&&!r[4])return;let i=r[0][0]
,a=n===i
,o=t.length-e.length
,s=o
;for(;!this.options.pedantic&&s>0&&t[s-1]===i;)s--;
let c=[...t.slice(Math.max(0,s-2),s)].at(-1)??``
,l=c===`*`||c===`_`||this.rules.inline.punctuation.test(c)
;s<o&&(n=c);
let u=s<o?l:n===`*`||n===`_`||this.rules.inline.punctuation.test(n)
;if(r[4]&&this.rules.other.unicodeAlphaNumeric.test(n))return;let d=r[1]||r[3]||``
;if(!d||!n||u){let n=[...r[0]].length-1
,u
,f
,p=n
,m=0
,h=0
,g=0
,_=0
,ee=i===`*`?`_`:`*`
,v=o-s+n
,te=!this.options.pedantic&&!!c.trim()&&(!!d||i===`*`&&!l)
;if(i!==`*`&&i!==`_`)return;let y=i===`*`?this.rules.inline.emStrongRDelimAst:this.rules.inline.emStrongRDelimUnd
,ne=uy(this,t,i)
,re=t.length-e.length+n
;if(ne<re)return;t=t.slice(-1*e.length+n);
let ie=ne-re
;for(y.lastIndex=0;(r=y.exec(t))!==null&&!(r.index>ie);){if(!(u=r[1]||r[2]||r[3]||r[4]||r[5]||r[6]))continue;f=[...u].length;
let i=f>p-n
,o=f<=h&&!!((g+f)%3||!(g%3||f%3))
;if(o){for(;_<r.index&&t[_]!==ee;)_++;
o=_>=r.index
}if(r[3]||r[4]){p+=f;
continue}if((r[5]||r[6]||te&&i)&&v%3&&!((v+f)%3)){if(a&&(r[5]||r[6]))break;o?(m-=f,h-=f):(m+=f,!this.options.pedantic&&(r[5]||r[6])&&(h+=f,g=f));
continue}if(o&&p<=f)break;if(p-=f,i&&(h=0),p>0)continue;f=Math.min(f,f+p+m);
let s=[...r[0]][0].length
,c=e.slice(0,n+r.index+s+f)
;if(Math.min(n,f)%2){let e=c.slice(1,-1)
;return{type:`em`,raw:c,text:e,tokens:this.lexer.inlineTokens(e)}}let l=c.slice(2,-2)
;return{type:`strong`,raw:c,text:l,tokens:this.lexer.inlineTokens(l)}}}}
codespan(e){if(e.charCodeAt(0)!==96)return;let t=this.rules.inline.code.exec(e)
;if(t){let e=t[2].replace(this.rules.other.newLineCharGlobal,` `)
,n=this.rules.other.nonSpaceChar.test(e)
,r=this.rules.other.startingSpaceChar.test(e)&&this.rules.other.endingSpaceChar.test(e)
;return n&&r&&(e=e.substring(1,e.length-1)),{type:`codespan`,raw:t[0],text:e}}}
br(e){let t=e.charCodeAt(0)
;if(t!==32&&t!==92&&t!==10)return;let n=this.rules.inline.br.exec(e)
;if(n)return{type:`br`,raw:n[0]}}
del(e,t,n=``){if(e.charCodeAt(0)!==126)return;let r=this.rules.inline.delLDelim.exec(e)
;if(r&&(!r[1]||!n||this.rules.inline.punctuation.test(n))){let n=[...r[0]].length-1
,i
,a
,o=n
,s=this.rules.inline.delRDelim
,c=dy(this,t)
,l=t.length-e.length+n
;if(c<l)return;t=t.slice(-1*e.length+n);
let u=c-l
;for(s.lastIndex=0;(r=s.exec(t))!==null&&!(r.index>u);){if(!(i=r[1]||r[2]||r[3]||r[4]||r[5]||r[6])||(a=[...i].length)!==n)continue;if(r[3]||r[4]){o+=a;
continue}if((o-=a)>0)continue;a=Math.min(a,a+o);
let t=[...r[0]][0].length
,s=e.slice(0,n+r.index+t+a)
,c=s.slice(n,-n)
;return{type:`del`,raw:s,text:c,tokens:this.lexer.inlineTokens(c)}}}}
autolink(e){if(e.charCodeAt(0)!==60)return;let t=this.rules.inline.autolink.exec(e)
;if(t){let e
,n
;return t[2]===`@`?(e=t[1],n=`mailto:`+e):(e=t[1],n=e),{type:`link`,raw:t[0],text:e,href:n,autolink:!0,tokens:[{type:`text`,raw:e,text:e}]}}}
url(e){let t
;if(t=this.rules.inline.url.exec(e)){let e
,n
;if(t[2]===`@`)e=t[0],n=`mailto:`+e;
else{let r
;do r=t[0],t[0]=this.rules.inline._backpedal.exec(t[0])?.[0]??``;
while(r!==t[0]);e=t[0],n=t[1]===`www.`?`http://`+t[0]:t[0]
}return{type:`link`,raw:t[0],text:e,href:n,autolink:!0,tokens:[{type:`text`,raw:e,text:e}]}}}
inlineText(e){return Cy(e,this.rules.inline.text,this.lexer.state.inRawBlock)}
}
;function Cy(e,t,n){let r=t.exec(e)
;if(r)return{type:`text`,raw:r[0],text:n?r[0]:Ev(r[0]),escaped:n}}
var Y=(G=new WeakSet,class n{constructor(n){t(this,G),e(this,`tokens`,void 0),e(this,`options`,void 0),e(this,`state`,void 0),e(this,`inlineQueue`,void 0),e(this,`tokenizer`,void 0),this.tokens=[],this.tokens.links=Object.create(null),this.options=n||l_,this.options.tokenizer=this.options.tokenizer||new Sy,this.tokenizer=this.options.tokenizer,this.tokenizer.options=this.options,this.tokenizer.lexer=this,this.inlineQueue=[],this.state={inLink:!1,inRawBlock:!1,linkEmitted:!1,linkParenPossible:!0,top:!0,inBlockquote:!1};
let r={other:q,block:Sv.normal,inline:Cv.normal}
;this.options.pedantic?(r.block=Sv.pedantic,r.inline=Cv.pedantic):this.options.gfm&&(r.block=Sv.gfm,r.inline=this.options.breaks?Cv.breaks:Cv.gfm),this.tokenizer.rules=r
}
static get rules(){return{block:Sv,inline:Cv}}
static lex(e,t){return new n(t).lex(e)}
static lexInline(e,t){let r=new n(t)
;return e.includes(`\r`)&&(e=e.replace(q.carriageReturn,`
`)),r.inlineTokens(e)}
lex(e){e=e.replace(q.carriageReturn,`
`),this.blockTokens(e,this.tokens);
for(let e=0
;e<this.inlineQueue.length;e++){let t=this.inlineQueue[e]
;this.state.inRawBlock=!1,this.inlineTokens(t.src,t.tokens)
}return this.inlineQueue=[],this.tokens}
blockTokens(e,t=[],n=!1){this.tokenizer.lexer=this;
let r=this.state.lastToken
;this.options.pedantic&&(e=e.replace(q.tabCharGlobal,`    `).replace(q.spaceLine,``));
let a=1/0
,o
,s=this.options.gfm&&!this.options.pedantic&&this.tokenizer.paragraph===Sy.prototype.paragraph
;for(;e;){if(e.length<a)a=e.length;
else{i(G,this,n2).call(this,e.charCodeAt(0));
break}this.state.lastToken=t.at(-1);
let r
;if(this.options.extensions?.block?.some(n=>(r=n.call({lexer:this},e,t))?(e=e.substring(r.raw.length),t.push(r),!0):!1))continue;if(r=this.tokenizer.space(e)){e=e.substring(r.raw.length);
let n=t.at(-1)
;r.raw.length===1&&n!==void 0?n.raw+=`
`:t.push(r);
continue}if(r=this.tokenizer.code(e)){e=e.substring(r.raw.length);
let n=t.at(-1)
;n?.type===`paragraph`||n?.type===`text`?(n.raw+=(n.raw.endsWith(`
`)?``:`
`)+r.raw,n.text+=`
`+r.text,this.inlineQueue.at(-1).src=n.text):t.push(r);
continue}if((r=this.tokenizer.fences(e))||(r=this.tokenizer.heading(e))||(r=this.tokenizer.hr(e))||(r=this.tokenizer.blockquote(e))||(r=this.tokenizer.list(e))||(r=this.tokenizer.html(e))){e=e.substring(r.raw.length),t.push(r);
continue}if(r=this.tokenizer.def(e)){e=e.substring(r.raw.length);
let n=t.at(-1)
;n?.type===`paragraph`||n?.type===`text`?(n.raw+=(n.raw.endsWith(`
`)?``:`
`)+r.raw,n.text+=`
`+r.raw,this.inlineQueue.at(-1).src=n.text):(this.tokens.links[r.tag]||(this.tokens.links[r.tag]={href:r.href,title:r.title}),t.push(r));
continue}if((r=this.tokenizer.table(e))||(r=this.tokenizer.lheading(e))){e=e.substring(r.raw.length),t.push(r);
continue}let c=e
;if(this.options.extensions?.startBlock){let t=1/0
,n=e.slice(1)
,r
;this.options.extensions.startBlock.forEach(e=>{typeof(r=e.call({lexer:this},n))==`number`&&r>=0&&(t=Math.min(t,r))
}),t<1/0&&t>=0&&(c=e.substring(0,t+1))
}if(this.state.top&&(r=this.tokenizer.paragraph(c))){let i=t.at(-1)
;(n||i===o&&s)&&i?.type===`paragraph`?(i.raw+=(i.raw.endsWith(`
`)?``:`
`)+r.raw,i.text+=`
`+r.text,this.inlineQueue.pop(),this.inlineQueue.at(-1).src=i.text,o=i):(t.push(r),o=r),n=c.length!==e.length,e=e.substring(r.raw.length)
}else if(r=this.tokenizer.text(e)){e=e.substring(r.raw.length);
let n=t.at(-1)
;n?.type===`text`?(n.raw+=(n.raw.endsWith(`
`)?``:`
`)+r.raw,n.text+=`
`+r.text,this.inlineQueue.pop(),this.inlineQueue.at(-1).src=n.text):t.push(r)
}else if(e){i(G,this,n2).call(this,e.charCodeAt(0));
break}}return this.state.top=!0,this.state.lastToken=r,t}
inline(e,t=[]){return this.inlineQueue.push({src:e,tokens:t}),t}
inlineTokens(e,t=[]){this.tokenizer.lexer=this;
let n=this.state.linkParenPossible
;this.state.linkParenPossible=e.includes(`)`);
try{return i(G,this,Ty).call(this,e,t)}finally{this.state.linkParenPossible=n
}}
})
;function wy(e){if(!e.includes(`[`))return!1;let t=this.tokenizer.rules.inline.link
;for(let n
 of e.matchAll(this.tokenizer.rules.inline.blockSkip))if(t.test(n[0])&&e.charAt(n.index-1)!==`!`)return!0;for(let t
 of e.matchAll(this.tokenizer.rules.inline.reflinkSearch)){let e=t[0]
,n=e.lastIndexOf(`[`)
;if(e.charAt(0)!==`!`&&Object.hasOwn(this.tokens.links,ay(e.slice(n+1,-1),this.options.pedantic))&&!(n>1&&i(G,this,wy).call(this,e.slice(1,n-1))))return!0}return!1}
function Ty(e,t){let n=e.includes(`*`)||e.includes(`_`)||e.includes(`~`)
,r=n||this.options.hooks?.emStrongMask||this.tokenizer.emStrong!==Sy.prototype.emStrong||this.tokenizer.del!==Sy.prototype.del?i(G,this,t2).call(this,e):e
;if(!n)return i(G,this,Ey).call(this,e,r,t);{let e=this.tokenizer
,t=cy(r)
,n=sy.get(e)
;n?n.push(t):sy.set(e,[t])
}try{return i(G,this,Ey).call(this,e,r,t)}finally{ly(this.tokenizer)
}}
function Ey(e,t,n){let r=this.tokenizer.url===Sy.prototype.url&&this.tokenizer.inlineText===Sy.prototype.inlineText&&xv(this.tokenizer.rules.inline)
,a=e.length
,o=r&&e.includes(`@`)?e.matchAll(r.bare):void 0
,s=o?.next().value
,c=!1
,l=``
,u=1/0
;for(;e;){if(e.length<u)u=e.length;
else{i(G,this,n2).call(this,e.charCodeAt(0));
break}c||(l=``),c=!1;
let d
;if(this.options.extensions?.inline?.some(t=>(d=t.call({lexer:this},e,n))?(e=e.substring(d.raw.length),n.push(d),!0):!1))continue;if((d=this.tokenizer.escape(e))||(d=this.tokenizer.tag(e))||(d=this.tokenizer.link(e))){e=e.substring(d.raw.length),n.push(d);
continue}if(d=this.tokenizer.reflink(e,this.tokens.links)){e=e.substring(d.raw.length);
let t=n.at(-1)
;d.type===`text`&&t?.type===`text`?(t.raw+=d.raw,t.text+=d.text):n.push(d);
continue}let f=e[0]
;if(f===`*`||f===`_`){let r=t.length-e.length
;if(uy(this.tokenizer,t,f)<=r){let t=1
;for(;t<e.length&&e.charCodeAt(t)===f.charCodeAt(0);)t++;
let r=e.substring(0,t)
,i=n.at(-1)
;i?.type===`text`&&!!i.escaped===this.state.inRawBlock?(i.raw+=r,i.text+=r):n.push({type:`text`,raw:r,text:r,escaped:this.state.inRawBlock}),e=e.substring(t),l=f,c=!0;
continue}}else if(f===`~`){let r=t.length-e.length
;if(dy(this.tokenizer,t)<=r){let t=1
;for(;t<e.length&&e.charCodeAt(t)===126;)t++;
let r=e.substring(0,t)
,i=n.at(-1)
;i?.type===`text`&&!!i.escaped===this.state.inRawBlock?(i.raw+=r,i.text+=r):n.push({type:`text`,raw:r,text:r,escaped:this.state.inRawBlock}),e=e.substring(t),l=f,c=!0;
continue}}if((d=this.tokenizer.emStrong(e,t,l))||(d=this.tokenizer.codespan(e))||(d=this.tokenizer.br(e))||(d=this.tokenizer.del(e,t,l))||(d=this.tokenizer.autolink(e))){e=e.substring(d.raw.length),n.push(d);
continue}let p=1/0
,m=1/0
;if(o&&!this.state.inLink){let t=a-e.length
;for(;s&&s.index+s[0].length<=t;)s=o.next().value;
s&&(p=s.index+s[1].length-t,m=s.index+s[0].length-t)
}if(!this.state.inLink&&(!r||p<=0||r.urlStart.test(e))&&(d=this.tokenizer.url(e))){e=e.substring(d.raw.length),n.push(d);
continue}let h=e
;if(this.options.extensions?.startInline){let t=1/0
,n=e.slice(1)
,r
;this.options.extensions.startInline.forEach(e=>{typeof(r=e.call({lexer:this},n))==`number`&&r>=0&&(t=Math.min(t,r))
}),t<1/0&&t>=0&&(h=e.substring(0,t+1))
}if(p>0&&m<h.length&&(h=h.slice(0,p)),d=r?Cy(h,r.text,this.state.inRawBlock):this.tokenizer.inlineText(h)){if(e=e.substring(d.raw.length),d.raw.slice(-1)!==`_`){let e=d.raw
,t=e.charCodeAt(e.length-1)
;l=t>=56320&&t<=57343&&e.length>=2&&e.charCodeAt(e.length-2)>=55296&&e.charCodeAt(e.length-2)<=56319?e.slice(-2):e.slice(-1)
}c=!0;
let t=n.at(-1)
;t?.type===`text`?(t.raw+=d.raw,t.text+=d.text):n.push(d)
}else if(e){i(G,this,n2).call(this,e.charCodeAt(0));
break}}return n}
function e2(e,t){let{blockSkip:n,tag:r,autolink:i}=this.tokenizer.rules.inline
,a=``
,o=0
,s
,c=t.lastIndexOf(`>`)
,l
;for(n.lastIndex=0;s=n.exec(e);){let u=s.index+(s[2]?s[2].length:0)
,d=s.index+s[0].length
;if(e.charAt(u)===`<`){if(s[0]===`<`&&(l??=[t.lastIndexOf(`-->`),t.lastIndexOf(`?>`),t.lastIndexOf(`]]>`)]),u>c||l&&s[0]===`<`&&(t.startsWith(`<!--`,u)&&l[0]<u||t.startsWith(`<?`,u)&&l[1]<u||t.startsWith(`<![CDATA[`,u)&&l[2]<u)){n.lastIndex=u+1;
continue}let e=t.slice(u)
,a=r.exec(e)||i.exec(e)
;if(!a){n.lastIndex=u+1;
continue}d=u+a[0].length,n.lastIndex=d
}a+=e.slice(o,u)+`[`+`a`.repeat(d-u-2)+`]`,o=d
}return a+e.slice(o)}
function t2(e){let t=e
;if(this.tokens.links&&e.includes(`[`)){let e=this.tokenizer.rules.inline.reflinkSearch
,n=t=>{let r=t.lastIndexOf(`[`)
;if(!Object.hasOwn(this.tokens.links,ay(t.slice(r+1,-1),this.options.pedantic)))return t;if(r>1&&t.charAt(0)!==`!`){let a=t.slice(1,r-1)
;if(i(G,this,wy).call(this,a))return`[`+a.replace(e,n)+`][`+`a`.repeat(t.length-r-2)+`]`}return`[`+`a`.repeat(t.length-2)+`]`}
;t=t.replace(e,n)
}return t=t.replace(this.tokenizer.rules.inline.anyPunctuationOutsideCode,(e,t,n)=>n?`+`.repeat(e.length):t?t+e.slice(t.length,-t.length).replaceAll("`",`+`)+t:e),t=i(G,this,e2).call(this,t,e),t=this.options.hooks?.emStrongMask?.call({lexer:this},t)??t}
function n2(e){let t=`Infinite loop on byte: `+e
;if(this.options.silent)console.error(t);
else throw Error(t)}
function r2(e,t=!1){let n
;for(let r=0
;r<e.length;r++){let i=e[r]
,a=i
;if(i.type===`codespan`||i.type===`escape`||t&&i.type===`text`){let e=J(i.text,!0)
;e!==i.text&&(a={...i,text:e})
}else if(i.type===`link`&&i.autolink){let e=J(i.text,!0)
,t=i.tokens
,n=t&&(t.length===1&&t[0].type===`text`&&t[0].text===i.text?e===i.text?t:[{...t[0],text:e}]:r2(t,!0))
;(e!==i.text||n!==t)&&(a=n===t?{...i,text:e}:{...i,text:e,tokens:n})
}else if(`tokens`in i&&i.tokens){let e=r2(i.tokens,t)
;e!==i.tokens&&(a={...i,tokens:e})
}a===i?n&&n.push(i):(n||=e.slice(0,r)).push(a)
}return n||e}
var i2=class{constructor(t){e(this,`options`,void 0),e(this,`parser`,void 0),this.options=t||l_
}
space(e){return``}
code({text:e,lang:t,escaped:n}){let r=(t||``).trim().match(q.notSpaceStart)?.[0]
,i=e?e.replace(q.endingNewline,``)+`
`:``
;return r?`<pre><code class="language-`+J(r)+`">`+(n?i:J(i,!0))+`</code></pre>
`:`<pre><code>`+(n?i:J(i,!0))+`</code></pre>
`}
blockquote({tokens:e}){return`<blockquote>
${this.parser.parse(e)}</blockquote>
`}
html({text:e}){return e}
def(e){return``}
heading({tokens:e,depth:t}){return`<h${t}>${this.parser.parseInline(e)}</h${t}>
`}
hr(e){return`<hr>
`}
list(e){let t=e.ordered
,n=e.start
,r=``
;for(let t=0
;t<e.items.length;t++){let n=e.items[t]
;r+=this.listitem(n)
}let i=t?`ol`:`ul`
,a=t&&n!==1?` start="`+n+`"`:``
;return`<`+i+a+`>
`+r+`</`+i+`>
`}
listitem(e){return`<li>${this.parser.parse(e.tokens)}</li>
`}
checkbox({checked:e}){return`<input `+(e?`checked="" `:``)+`disabled="" type="checkbox"> `}
paragraph({tokens:e}){return`<p>${this.parser.parseInline(e)}</p>
`}
table(e){let t=``
,n=``
;for(let t=0
;t<e.header.length;t++)n+=this.tablecell(e.header[t]);
t+=this.tablerow({text:n});
let r=``
;for(let t=0
;t<e.rows.length;t++){let i=e.rows[t]
;n=``;
for(let e=0
;e<i.length;e++)n+=this.tablecell(i[e]);
r+=this.tablerow({text:n})
}return r&&=`<tbody>${r}</tbody>`,`<table>
<thead>
`+t+`</thead>
`+r+`</table>
`}
tablerow({text:e}){return`<tr>
${e}</tr>
`}
tablecell(e){let t=this.parser.parseInline(e.tokens)
,n=e.header?`th`:`td`
;return(e.align?`<${n} align="${e.align}">`:`<${n}>`)+t+`</${n}>
`}
strong({tokens:e}){return`<strong>${this.parser.parseInline(e)}</strong>`}
em({tokens:e}){return`<em>${this.parser.parseInline(e)}</em>`}
codespan({text:e}){return`<code>${J(e,!0)}</code>`}
br(e){return`<br>`}
del({tokens:e}){return`<del>${this.parser.parseInline(e)}</del>`}
link({href:e,title:t,text:n,tokens:r,autolink:i}){let a=i?J(n,!0):this.parser.parseInline(r)
,o=ey(e)
;if(o===null)return a;e=J(o,i);
let s=`<a href="`+e+`"`
;return t&&(s+=` title="`+J(t)+`"`),s+=`>`+a+`</a>`}
image({href:e,title:t,text:n,tokens:r}){r&&(n=this.parser.parseInline(r2(r),this.parser.textRenderer));
let i=ey(e)
;if(i===null)return J(n);e=i;
let a=`<img src="${J(e)}" alt="${J(n)}"`
;return t&&(a+=` title="${J(t)}"`),a+=`>`}
text(e){return`tokens`in e&&e.tokens?this.parser.parseInline(e.tokens):`escaped`in e&&e.escaped?e.text:J(e.text)}
}
,a2=class{constructor(){e(this,`parser`,void 0)
}
strong({text:e,tokens:t}){return t?this.parser.parseInline(t,this):e}
em({text:e,tokens:t}){return t?this.parser.parseInline(t,this):e}
codespan({text:e}){return e}
del({text:e,tokens:t}){return t?this.parser.parseInline(t,this):e}
html({text:e}){return e}
text({text:e}){return e}
link({text:e,tokens:t}){return t?this.parser.parseInline(t,this):e}
image({text:e,tokens:t}){return t?this.parser.parseInline(t,this):e}
br(){return`
`}
checkbox({raw:e}){return e}
}
,X=class t{constructor(t){e(this,`options`,void 0),e(this,`renderer`,void 0),e(this,`textRenderer`,void 0),this.options=t||l_,this.options.renderer=this.options.renderer||new i2,this.renderer=this.options.renderer,this.renderer.options=this.options,this.renderer.parser=this,this.textRenderer=new a2,this.textRenderer.parser=this
}
static parse(e,n){return new t(n).parse(e)}
static parseInline(e,n){return new t(n).parseInline(e)}
parse(e){this.renderer.parser=this;
let t=``
;for(let n=0
;n<e.length;n++){let r=e[n]
,i=this.options.extensions?.renderers
;if(i&&Object.hasOwn(i,r.type)&&i[r.type]){let e=r
,n=i[e.type].call({parser:this},e)
;if(n!==!1||![`space`,`hr`,`heading`,`code`,`table`,`blockquote`,`list`,`checkbox`,`html`,`def`,`paragraph`,`text`].includes(e.type)){t+=n===!1?``:n??``;
continue}}let a=r
;switch(a.type){case`space`:t+=this.renderer.space(a);
break;case`hr`:t+=this.renderer.hr(a);
break;case`heading`:t+=this.renderer.heading(a);
break;case`code`:t+=this.renderer.code(a);
break;case`table`:t+=this.renderer.table(a);
break;case`blockquote`:t+=this.renderer.blockquote(a);
break;case`list`:t+=this.renderer.list(a);
break;case`checkbox`:t+=this.renderer.checkbox(a);
break;case`html`:t+=this.renderer.html(a);
break;case`def`:t+=this.renderer.def(a);
break;case`paragraph`:t+=this.renderer.paragraph(a);
break;case`text`:t+=this.renderer.text(a);
break;default:{let e=`Token with "`+a.type+`" type was not found.`
;if(this.options.silent)return console.error(e),``;throw Error(e)}}}return t}
parseInline(e,t=this.renderer){t.parser=this;
let n=``
;for(let r=0
;r<e.length;r++){let i=e[r]
,a=this.options.extensions?.renderers
;if(a&&Object.hasOwn(a,i.type)&&a[i.type]){let e=a[i.type].call({parser:this},i)
;if(e!==!1||![`escape`,`html`,`link`,`image`,`checkbox`,`strong`,`em`,`codespan`,`br`,`del`,`text`].includes(i.type)){n+=e===!1?``:e??``;
continue}}let o=i
;switch(o.type){case`escape`:n+=t.text(o);
break;case`html`:n+=t.html(o);
break;case`link`:n+=t.link(o);
break;case`image`:n+=t.image(o);
break;case`checkbox`:n+=t.checkbox(o);
break;case`strong`:n+=t.strong(o);
break;case`em`:n+=t.em(o);
break;case`codespan`:n+=t.codespan(o);
break;case`br`:n+=t.br(o);
break;case`del`:n+=t.del(o);
break;case`text`:n+=t.text(o);
break;default:{let e=`Token with "`+o.type+`" type was not found.`
;if(this.options.silent)return console.error(e),``;throw Error(e)}}}return n}
}
,o2=(a_=class{constructor(t){e(this,`options`,void 0),e(this,`block`,void 0),this.options=t||l_
}
preprocess(e){return e}
postprocess(e){return e}
processAllTokens(e){return e}
emStrongMask(e){return e}
provideLexer(e=this.block){return e?Y.lex:Y.lexInline}
provideParser(e=this.block){return e?X.parse:X.parseInline}
},e(a_,`passThroughHooks`,new Set([`preprocess`,`postprocess`,`processAllTokens`,`emStrongMask`])),e(a_,`passThroughHooksRespectAsync`,new Set([`preprocess`,`postprocess`,`processAllTokens`])),a_)
,s2=new Set([`options`,`parser`])
,c2=new Set([`options`,`rules`,`lexer`])
,l2=new Set([`options`,`block`])
;function u2(e,t){if(Array.isArray(t))for(let n=0
;n<t.length;n++)e.push(t[n]);
else e.push(t)
}
function d2(e){return(t,n)=>{let o={...n}
,s={...this.defaults,...o}
,c=i(s_,this,f2).call(this,!!s.silent,!!s.async)
;if(this.defaults.async===!0&&o.async===!1)return c(Error(`marked(): The async option was set to true by an extension. Remove async: false from the parse options object to return a Promise.`));if(typeof t>`u`||t===null)return c(Error(`marked(): input parameter is undefined or null`));if(typeof t!=`string`)return c(Error(`marked(): input parameter is of type `+Object.prototype.toString.call(t)+`, string expected`));if(s.hooks&&((s.async||a(o_,this)||s.hooks!==this.defaults.hooks)&&Object.getPrototypeOf(s.hooks)===o2.prototype&&(s.hooks=Object.assign(Object.create(o2.prototype),s.hooks)),s.hooks.options=s,s.hooks.block=e),s.async)return(async()=>{let n=s.hooks?await s.hooks.preprocess(t):t
,r=await(s.hooks?await s.hooks.provideLexer(e):e?Y.lex:Y.lexInline)(n,s)
,i=s.hooks?await s.hooks.processAllTokens(r):r
;s.walkTokens&&await Promise.all(this.walkTokensWithExtensions(i,s.walkTokens,s.extensions));
let a=await(s.hooks?await s.hooks.provideParser(e):e?X.parse:X.parseInline)(i,s)
;return s.hooks?await s.hooks.postprocess(a):a})().catch(c);let l=s.hooks
;try{var u
;l&&(r(o_,this,(u=a(o_,this),++u)),t=l.preprocess(t));
let n=(s.hooks?s.hooks.provideLexer(e):e?Y.lex:Y.lexInline)(t,s)
;s.hooks&&(n=s.hooks.processAllTokens(n)),s.walkTokens&&this.walkTokensWithExtensions(n,s.walkTokens,s.extensions);
let i=(s.hooks?s.hooks.provideParser(e):e?X.parse:X.parseInline)(n,s)
;return s.hooks&&(i=s.hooks.postprocess(i)),i}catch(e){return c(e)}finally{var d
;l&&r(o_,this,(d=a(o_,this),--d))
}}}
function f2(e,t){return n=>{let r=n instanceof Error?n:Error(String(n))
,i=r.message+`
Please report this to https://github.com/markedjs/marked.`
;if(e){let e=`<p>An error occurred:</p><pre>`+J(i,!0)+`</pre>`
;return t?Promise.resolve(e):e}try{r.message=i
}catch{}if(t)return Promise.reject(r);throw r}}
var p2=new(o_=new WeakMap,s_=new WeakSet,class{constructor(...r){t(this,s_),n(this,o_,0),e(this,`defaults`,c_()),e(this,`options`,this.setOptions),e(this,`parse`,i(s_,this,d2).call(this,!0)),e(this,`parseInline`,i(s_,this,d2).call(this,!1)),e(this,`Parser`,X),e(this,`Renderer`,i2),e(this,`TextRenderer`,a2),e(this,`Lexer`,Y),e(this,`Tokenizer`,Sy),e(this,`Hooks`,o2),this.use(...r)
}
walkTokens(e,t){return this.walkTokensWithExtensions(e,t,this.defaults.extensions)}
walkTokensWithExtensions(e,t,n){let r=[]
;for(let i
 of e)switch(u2(r,t.call(this,i)),i.type){case`table`:{let e=i
;for(let i
 of e.header)u2(r,this.walkTokensWithExtensions(i.tokens,t,n));
for(let i
 of e.rows)for(let e
 of i)u2(r,this.walkTokensWithExtensions(e.tokens,t,n));
break}case`list`:{let e=i
;u2(r,this.walkTokensWithExtensions(e.items,t,n));
break}default:{let e=i
,a=n?.childTokens&&Object.hasOwn(n.childTokens,e.type)?n.childTokens[e.type]:void 0
;a?a.forEach(i=>{if(e[i]){let a=e[i].flat(1/0)
;u2(r,this.walkTokensWithExtensions(a,t,n))
}}):e.tokens&&u2(r,this.walkTokensWithExtensions(e.tokens,t,n))
}}return r}
use(...e){let t=this.defaults.extensions||{renderers:Object.create(null),childTokens:Object.create(null)}
;return e.forEach(e=>{let n={...e}
;if(n.async=this.defaults.async||n.async||!1,e.extensions&&(e.extensions.forEach(e=>{if(!e.name)throw Error(`extension name required`);if(`renderer`in e&&e.renderer){let n=e.renderer
,r=t.renderers[e.name]
;r?t.renderers[e.name]=function(...e){let t=n.apply(this,e)
;return t===!1&&(t=r.apply(this,e)),t}:t.renderers[e.name]=n
}if(`tokenizer`in e&&e.tokenizer){if(!e.level||e.level!==`block`&&e.level!==`inline`)throw Error(`extension level must be 'block' or 'inline'`);let n=t[e.level]
;n?n.unshift(e.tokenizer):t[e.level]=[e.tokenizer],e.start&&(e.level===`block`?t.startBlock?t.startBlock.push(e.start):t.startBlock=[e.start]:e.level===`inline`&&(t.startInline?t.startInline.push(e.start):t.startInline=[e.start]))
}`childTokens`in e&&e.childTokens&&(t.childTokens[e.name]=e.childTokens)
}),n.extensions=t),e.renderer){let t=this.defaults.renderer||new i2(this.defaults)
;for(let n
 in e.renderer){if(!(n in t)||n in Object.prototype)throw Error(`renderer '${n}' does not exist`);if(s2.has(n))continue;let r=n
,i=e.renderer[r]
;if(i===void 0)continue;let a=t[r]
;t[r]=(...e)=>{let n=i.apply(t,e)
;return n===!1&&(n=a.apply(t,e)),n===!1?``:n??``}
}n.renderer=t
}if(e.tokenizer){let t=this.defaults.tokenizer||new Sy(this.defaults)
;for(let n
 in e.tokenizer){if(!(n in t)||n in Object.prototype)throw Error(`tokenizer '${n}' does not exist`);if(c2.has(n))continue;let r=n
,i=e.tokenizer[r]
;if(i===void 0)continue;let a=t[r]
;t[r]=(...e)=>{let n=i.apply(t,e)
;return n===!1&&(n=a.apply(t,e)),n}
}n.tokenizer=t
}if(e.hooks){let t=this.defaults.hooks||new o2
;for(let n
 in e.hooks){if(!(n in t)||n in Object.prototype)throw Error(`hook '${n}' does not exist`);if(l2.has(n))continue;let r=n
,i=e.hooks[r]
;if(i===void 0)continue;let a=t[r]
;if(o2.passThroughHooks.has(n)){let e=o2.passThroughHooksRespectAsync.has(n)
;t[r]=function(n){let r=(this&&typeof this==`object`?`options`in this&&this.options?this:`lexer`in this?this.lexer?.options?.hooks:void 0:void 0)??t
;if(e&&r.options.async)return(async()=>{let e=await i.call(r,n)
;return a.call(r,e)})();let o=i.call(r,n)
;return a.call(r,o)}
}else t[r]=function(...e){let n=this&&typeof this==`object`&&this.options?this:t
;if(n.options.async)return(async()=>{let t=await i.apply(n,e)
;return t===!1&&(t=await a.apply(n,e)),t})();let r=i.apply(n,e)
;return r===!1&&(r=a.apply(n,e)),r}
}n.hooks=t
}if(e.walkTokens){let t=this.defaults.walkTokens
,r=e.walkTokens
;n.walkTokens=function(e){let n=[]
;return u2(n,r.call(this,e)),t&&u2(n,t.call(this,e)),n}
}this.defaults={...this.defaults,...n}
}),this}
setOptions(e){return this.defaults={...this.defaults,...e},this}
lexer(e,t){return Y.lex(e,t??this.defaults)}
parser(e,t){return X.parse(e,t??this.defaults)}
})
;function Z(e,t){return p2.parse(e,t)}
Z.options=Z.setOptions=function(e){return p2.setOptions(e),Z.defaults=p2.defaults,u_(Z.defaults),Z},Z.getDefaults=c_,Z.defaults=l_,Z.use=function(...e){return p2.use(...e),Z.defaults=p2.defaults,u_(Z.defaults),Z},Z.walkTokens=function(e,t){return p2.walkTokens(e,t)},Z.parseInline=function(e,t){return p2.parseInline(e,t)},Z.Parser=X,Z.parser=X.parse,Z.Renderer=i2,Z.TextRenderer=a2,Z.Lexer=Y,Z.lexer=Y.lex,Z.Tokenizer=Sy,Z.Hooks=o2,Z.parse=Z,Z.options,Z.setOptions,Z.walkTokens,Z.parseInline,X.parse,Y.lex;
var m2=`ꚠ`
,h2=`ꚡ`
,g2=/\*+(?:(?:[\p{Zs}\p{Pd}\t./_+@,()]{1,2}|%20)\*+)*/gu
,_2=4
,v2=/^(?:[.,;:!?)\]"'”»]*(?:\s|$)|[。、，）])/
,y2=/(?:^|\s)["'“«([+]?$/
,b2=/^\*{6}(?: \*{4}){2,} \*{3,6}$/
,x2=e=>e.replaceAll(`*`,`ꙮ`)
;function S2(e,t,n){if(e===`*`&&!t.trim())return e;if(b2.test(e))return`**${x2(e.slice(2,-2))}**`;let r=e.includes(`*`.repeat(_2))
,i=(t.replace(/^\s*\* /,``).match(/\*+/g)?.length??0)%2==1
,a=!y2.test(t.slice(-2))&&(!r||i)
,o=!v2.test(n)&&!(r&&/^\p{Nd}/u.test(n))
,s=a&&/^\*{1,3}(?!\*)/.exec(e)?.[0]||``
,c=o&&/(?:^|[^*])(\*{1,3})$/.exec(e.slice(s.length))?.[1]||``
,l=e.slice(s.length,e.length-c.length)
;if(!r&&(s||c)&&(l.match(/\*+/g)?.length??0)<2)return e;let u=!i&&!s&&/^[ .-]?\p{Nd}[\p{Nd} ]{2,3}\p{Nd}(\*{1,3})(?![*\p{L}\p{N}])/u.exec(n)?.[1]||``
,d=l.startsWith(u+`*`.repeat(_2))?u:``
;return s+d+x2(l.slice(d.length))+c}
function C2(e){let t=``
;for(let{0:n,index:r}
of e.matchAll(g2))t+=e.slice(t.length,r),t+=t.endsWith(`\\`)?n:S2(n,t,e.slice(r+n.length));
return t+e.slice(t.length)}
function w2(e){return T2(e)===e?e.replace(/\b[A-Za-z]:\\[^\s\u2060]*|¯\\_/g,e=>e.replaceAll(`\\`,m2)).replace(/__[a-z]+__(?=\.[a-z]|\()/g,e=>e.replaceAll(`_`,h2)).split(`
`).map(C2).join(`
`):null}
var T2=e=>e.replaceAll(`ꙮ`,`*`).replaceAll(m2,`\\`).replaceAll(h2,`_`)
,E2=1e3
,e4=16
,t4=RegExp(`^(?:https?://|www\\.)[!#-;=?-_a-~ꙮ]+`,`i`)
,n4=/^\s*# +\d+(?:\s|$)/
,r4="*_`[]()#+-.!"
,i4=()=>void 0
,a4=class extends Sy{constructor(...e){super(...e),this.code=i4,this.blockquote=i4,this.html=i4,this.def=i4,this.table=i4,this.lheading=i4,this.tag=i4,this.reflink=i4,this.del=i4
}
hr(e){return/^ {0,3}---/.test(e)?super.hr(e):void 0}
url(e){let t=t4.exec(e)?.[0]
;return t?{type:`link`,raw:t,href:``,text:t,tokens:[]}:void 0}
emStrong(e,t,n=``){if(n===`*`||/[a-z\d]/i.test(n)&&/^\*[^*]/.test(e))return;let[r,i]=/^\*\*([^\s*`][^\n*`]*\p{P})\*\*(?=\p{L})/u.exec(e)??[]
,a=r&&i?{type:`strong`,raw:r,text:i,tokens:this.lexer.inlineTokens(i)}:super.emStrong(e,t,n)
;return a?.raw.includes(`****`)?void 0:a}
}
,o4=e=>new Y({gfm:!0,tokenizer:new a4}).lex(e)
;function s4(e,t){if(t>e4)throw RangeError(`Markdown is nested too deeply`);let n=[]
;for(let r
 of e.flatMap(e=>l4(e,t+1))){let e=n.at(-1)
;typeof r==`string`&&typeof e==`string`?n[n.length-1]=e+r:n.push(r)
}return n}
var c4=({title:e})=>e?[` (${e})`]:[]
;function l4(e,t){switch(e.type){case`space`:return[];case`paragraph`:return[{tag:`p`,children:s4(e.tokens,t)}];case`hr`:return[{tag:`hr`,children:[]}];case`heading`:return n4.test(e.raw)?[{tag:`p`,children:[e.raw.trim()]}]:[{tag:`p`,children:e.text?[{tag:`strong`,children:s4(e.tokens,t)}]:[e.raw]}];case`strong`:case`em`:return[{tag:e.type,children:s4(e.tokens,t)}];case`codespan`:return[{tag:`code`,children:[e.text]}];case`code`:return[{tag:`pre`,children:[e.lang?.includes(` `)?`${e.lang}
${e.text}`:e.text]}];case`list`:return[d4(e,t)];case`link`:return e.href&&e.text?[{tag:`a`,href:e.href,children:s4(e.tokens,t)},...c4(e)]:[e.raw];case`image`:return[{tag:`a`,href:e.href,children:[e.text||e.href]},...c4(e)];case`text`:return e.tokens?s4(e.tokens,t):[e.raw];case`escape`:return[r4.includes(e.text)?e.text:e.raw];case`br`:return[`
`];default:return[e.raw]}}
var u4=new RegExp(String.raw`^\s*(?:[-+] +[\p{Nd}\p{Sc}]|\+ +[(${`ꙮ`}])`,`u`)
;function d4({ordered:e,items:t,raw:n},r){if(t.length===1&&!t[0]?.text||t.every(e=>u4.test(e.raw)&&(t.length===1||e.raw.trimStart().startsWith(`+`))))return{tag:`p`,children:[n]};let i=t.map(t=>({tag:`li`,children:s4(t.tokens,r),...e?{value:Number.parseInt(t.raw,10)}:{}}))
,[a,o]=i
;if(a?.value!==void 0&&a.value===o?.value)for(let e
 of i.slice(1))delete e.value;
return{tag:e?`ol`:`ul`,children:i}}
var f4=e=>typeof e==`string`||e.tag===`p`&&e.children.every(e=>typeof e==`string`)
;function p4(e){return typeof e==`string`?T2(e):{...e,children:e.children.map(p4),...e.href?{href:T2(e.href)}:{}}}
function m4(e){if((e.match(/[*_`[]|(?:[-+]|\d[.)])\s/g)?.length??0)>E2)return null;let t=w2(e)
;if(t===null||/^[\s-]*$/.test(e))return null;try{let e=s4(o4(t),0)
;return e.every(f4)&&!/\\[*_`[\]]/.test(t)?null:e.map(p4)}catch{return null}}
var h4=`⁠`
,g4=/^(https?:\/\/|mailto:)/
,_4=/^(\s{4}|\s*(\t|~~~|#+(\s|$)|([-+]|\d+[.)])(\s|$)))/
,v4=/^```\w*\n(.*?)\n?```$/ms
,y4=(e,t)=>n=>e.test(n.getAttribute(`style`)??``)===t&&null
,Q=new gt({nodes:{doc:{content:`block+`},paragraph:{group:`block`,content:`text*`,parseDOM:[{tag:`p, div, tr, h1, h2, h3, h4`},{tag:`br`,closeParent:!0}],toDOM:()=>[`p`,0]},bullets:{group:`block`,content:`item+`,parseDOM:[{tag:`ul`}],toDOM:()=>[`ul`,0]},numbers:{group:`block`,content:`item+`,attrs:{start:{default:1}},parseDOM:[{tag:`ol`,getAttrs:e=>({start:Number(e.getAttribute(`start`)?.match(/^\d\d?$/)??1)})}],toDOM:({attrs:e})=>[`ol`,e,0]},item:{content:`paragraph`,parseDOM:[{tag:`li`}],toDOM:()=>[`li`,0]},preformatted:{group:`block`,content:`text*`,marks:``,code:!0,toDOM:()=>[`pre`,0]},picture:{group:`block`,attrs:{file:{}},draggable:!0,parseDOM:[{tag:`img[data-file]`,getAttrs:({dataset:e})=>({file:e.file})}],toDOM:({attrs:e})=>[`img`,{"data-file":e.file}]},text:{}},marks:{link:{attrs:{href:{}},inclusive:!1,parseDOM:[{tag:`a[href]`,getAttrs:e=>g4.test(e.getAttribute(`href`)??``)&&{href:e.getAttribute(`href`)}}],toDOM:({attrs:e})=>[`a`,{...e,title:e.href}]},strong:{parseDOM:[{tag:`strong, b`,getAttrs:y4(/font-weight: ?normal/,!1)},{tag:`span`,consuming:!1,getAttrs:y4(/font-weight: ?(bold|[6-9]00)/,!0)}],toDOM:()=>[`strong`]},em:{parseDOM:[{tag:`em, i`},{tag:`span`,getAttrs:y4(/font-style: ?italic/,!0)}],toDOM:()=>[`em`]},code:{parseDOM:[{tag:`code`}],toDOM:()=>[`code`]}}})
,b4=e=>/[()*]/.test(e)?`%${e.charCodeAt(0).toString(16)}`:encodeURI(e)
;function x4(e,t,n){let[,r=``,i=``,a=``]=/^(\s*)(.*?)(\s*)$/s.exec(e.text??``)??[]
,o=t=>e.marks.find(({type:e})=>e.name===t)
,s=o(`link`)?.attrs.href.replace(/[\s()<>*`\\]/g,b4)
,c=o(`code`)&&!i.includes("`")?`\`${i}\``:function(e,t){let n=e=>e.replace(/:(?=\\\S*[*_`[\]])|\\(?![\p{L}\p{N}\s])/gu,`$&${h4}`).replace(t?/[*`[\]]/g:/[*`]/g,`\\$&`).replace(/(^|[^\p{L}\p{N}_])(_+)/gu,(e,t,n)=>t+n.replaceAll(`_`,`\\_`))
;return e.split(/((?:https?:\/\/|www\.)[!#-;=?-Z_a-~]+)/).map((e,t,r)=>t%2?e+(/^\S/.test(r[t+1]??``)?h4:``):n(e)).join(``)}(i,!!(t||n||s)||i.includes(`](`))
;if(!i||!e.marks.length)return r+(i&&c)+a;let l=/(^|\s)$/.test(t+r)&&/^[\p{L}\p{N}](.*[\p{L}\p{N}])?[.,:;!?]?$/u.test(c)&&!/:\/\/|www\.|\\/.test(c)&&(/[\p{L}\p{N}]$/u.test(c)?/^[.,:;!?]*(\s|$)/:/^(\s|$)/).test(a+n)?``:h4
,u=(o(`strong`)?`**`:``)+(o(`em`)?`*`:``)
,d=u?u+l+c+l+u:c
;return r+l+(s?`[${d}](${s})`:d)+l+a}
function S4(e){let t=e.textContent
,n=t.trim()&&_4.test(t)?h4:``
;return e.forEach((e,r)=>{n+=x4(e,t.slice(0,r),t.slice(r+e.nodeSize))
}),n}
function C4(e,t){return e.children.flatMap(e=>{let{name:n}=e.type
;if(n===`paragraph`)return S4(e);if(n===`preformatted`)return`\`\`\`
${e.textContent}
\`\`\``;let r=t.findIndex(({id:t})=>t===e.attrs.file)
;return n===`picture`?r<0?[]:`![${t[r]?.name.replace(/[[\]\\]/g,``)}](file:${r+1})`:e.children.map((t,r)=>`${n===`bullets`?`-`:`${e.attrs.start+r}.`} ${S4(t.child(0))}`)}).join(`
`)}
function w4(e,t=[]){if(typeof e==`string`){let n=e.replaceAll(h4,``)
;return n?[Q.text(n,t)]:[]}let{tag:n,href:r=``,children:i}=e
,a=n===`a`?g4.test(r)&&Q.mark(`link`,{href:r}):n in Q.marks&&Q.mark(n)
,o=i.flatMap(e=>w4(e,a?a.addToSet(t):t))
;return n===`a`&&!a?[...o,Q.text(` (${r})`,t)]:o}
function T4(e){let[,t=``,n=``,r=``]=/^(\s*)(.*?)(\s*)$/s.exec(e)??[]
,i=m4(/^([-+>]|\* |\d+[.)]|~~~)/.test(n)?h4+n:n)??[n.replace(/\\([()#+.!-])/g,`$1`)]
;return Q.node(`paragraph`,null,[t,...i,r].flatMap(e=>w4(e)))}
function E4(e,t,n){let[,r=``,i,a=``]=/^(.*?)!\[[^\]]*\]\(file:(\d+)\)(.*)$/.exec(t)??[]
,o=n[Number(i)-1]?.id
;if(o){r&&E4(e,r,n),e.push(Q.node(`picture`,{file:o})),a&&E4(e,a,n);
return}let[,s,c]=/^(?:[-*]|(\d{1,2})\.) (.*)$/.exec(t)??[]
;if(c===void 0)return void e.push(T4(t));let[l,u]=[Q.node(`item`,null,T4(c)),e.at(-1)]
,d=s?u&&Number(s)===u.attrs.start+u.childCount:u?.type.name===`bullets`
;u&&d?e[e.length-1]=u.copy(u.content.addToEnd(l)):e.push(Q.node(s?`numbers`:`bullets`,{start:Number(s)},l))
}
function e3(e,t){let n=[]
,r=e.split(v4)
;for(let[e,i]
of r.entries())if(e%2)n.push(Q.node(`preformatted`,null,i?Q.text(i):[]));
else for(let a
 of i.split(`
`).slice(e&&1,e<r.length-1?-1:void 0))E4(n,a,t);
return/picture|preformatted/.test(n.at(-1)?.type.name??``)&&n.push(Q.node(`paragraph`)),Q.node(`doc`,null,n)}
var{nodes:$,marks:t3}=Q
,n3=/^https?:\/\/\S+$/
,r3=({selection:{$from:e}})=>e.depth>1?e.node(1).type.name:``
,i3=vo(function(e,t){return function(t,n){let{$from:r,$to:i,node:a}=t.selection
;if(a&&a.isBlock||r.depth<2||!r.sameParent(i))return!1;let o=r.node(-1)
;if(!hc(e,o.type))return!1;if(r.parent.content.size==0&&r.node(-1).childCount==r.indexAfter(-1)){if(r.depth==3||!hc(e,r.node(-3).type)||r.index(-2)!=r.node(-2).childCount-1)return!1;if(n){let e=d.empty
,i=r.index(-1)?1:r.index(-2)?2:3
;for(let t=r.depth-i
;t>=r.depth-3;t--)e=d.from(r.node(t).copy(e));
let a=r.indexAfter(-1)<r.node(-2).childCount?1:r.indexAfter(-2)<r.node(-3).childCount?2:3
;e=e.append(d.from(r.node(-3).type.createAndFill()));
let o=r.before(r.depth-(i-1))
,s=t.tr.replace(o,r.after(-a),new _(e,4-i,0))
,c=-1
;s.doc.nodesBetween(o,s.doc.content.size,(e,t)=>{if(c>-1)return!1;e.isTextblock&&e.content.size==0&&(c=t+1)
}),c>-1&&s.setSelection(w.near(s.doc.resolve(c))),n(s.scrollIntoView())
}return!0}let s=i.pos==r.end()?o.contentMatchAt(0).defaultType:null
,c=t.tr.delete(r.pos,i.pos)
,l=s?[null,s?{type:s}:null]:void 0
;return wr(c.doc,r.pos,2,l)?(n&&n(c.split(r.pos,2,l).scrollIntoView()),!0):!1}}($.item),D.Enter)
,a3=[function(e={}){return e={depth:e.depth||100,newGroupDelay:e.newGroupDelay||500},new _a({key:hs,state:{init(){return new ns(Eo.empty,Eo.empty,null,0,-1,!1)},apply(t,n,r){return is(n,r,t,e)}},config:e,props:{handleDOMEvents:{beforeinput(e,t){let n=t.inputType
,r=n==`historyUndo`?vs:n==`historyRedo`?ys:null
;return!r||!e.editable?!1:(t.preventDefault(),r(e.state,e.dispatch))}}}})}(),function({rules:e}){let t=new _a({state:{init(){return null},apply(e,t){return e.getMeta(this)||(e.selectionSet||e.docChanged?null:t)}},props:{handleTextInput(n,r,i,a){return Cs(n,r,i,a,e,t)},handleDOMEvents:{compositionend:n=>{setTimeout(()=>{let{$cursor:r}=n.state.selection
;r&&Cs(n,r.pos,r.pos,``,e,t)
})
}}},isInputRules:!0})
;return t}({rules:[Ts(/^[-*] $/,$.bullets),Ts(/^1\. $/,$.numbers,void 0,()=>!1)]}),uc({"Mod-b":_o(t3.strong),"Mod-i":_o(t3.em),"Mod-z":vs,"Mod-y":ys,"Shift-Mod-z":ys,Enter:i3,"Shift-Enter":i3,Backspace:vo(ws,(e,t)=>e.selection.empty&&e.selection.$from.parentOffset===0&&gc($.item)(e,t))}),uc(D)]
,o3=e=>e.replace(/(<\/(?:p|div)>\s*)?<\/t[dh]>\s*(?=<t[dh][\s>])/gi,(e,t)=>t?e:` | ${e}`)
,s3=e=>!!e?.files.length&&!e.types.includes(`text/plain`)
,c3=class{constructor(e,t,n){this.options=n;
let r=e3(t,n.files())
;this.view=new wg({mount:e},{state:ha.create({doc:r,selection:w.atEnd(r),plugins:a3}),dispatchTransaction:e=>this.apply(e),clipboardTextParser:(e,t)=>new _(d.from(e.split(/\r\n?|\n/).map(e=>$.paragraph.create(null,e?Q.text(e,t.marks()):null))),1,1),transformPastedHTML:o3,clipboardTextSerializer:({content:e})=>e.textBetween(0,e.size,`
`),handlePaste:({state:e},{clipboardData:t})=>{let n=t?.getData(`text/plain`).trim()??``
,r=!e.selection.empty&&n3.test(n)&&!n3.test(this.selectedText)
;return r&&this.setLink(n),r},nodeViews:{picture:({attrs:e})=>{let t=document.createElement(`img`)
;return n.loadPicture(e.file,t),{dom:t}}},handleDOMEvents:{keydown:(e,t)=>(n.onKey(t),t.defaultPrevented||t.key===`Escape`||t.altKey&&/^Arrow(Up|Down)$/.test(t.key)),paste:(e,{clipboardData:t})=>s3(t),drop:(e,{dataTransfer:t})=>s3(t),focus:e=>void(getSelection()?.isCollapsed&&e.focus())}})
}
get markdown(){return C4(this.view.state.doc,this.options.files())}
get link(){let{$from:e,empty:t}=this.view.state.selection
;return t3.link.isInSet((t?e.marks():e.nodeAfter?.marks)??[])?.attrs.href??``}
get selectedText(){let{doc:e,selection:t}=this.view.state
;return e.textBetween(t.from,t.to)}
show(e){let{tr:t}=this.view.state
;t.replaceWith(0,t.doc.content.size,e3(e,this.options.files()).content),this.apply(ms(t.setSelection(w.atEnd(t.doc)).setStoredMarks([])),!1)
}
has(e){let{state:t}=this.view
;if(e===`bullets`||e===`numbers`)return r3(t)===e;let{from:n,to:r,empty:i,$from:a}=t.selection
;return i?!!t3[e].isInSet(t.storedMarks??a.marks()):t.doc.rangeHasMark(n,r,t3[e])}
toggle(e){let t=e=>e(this.view.state,this.view.dispatch)
;if(this.view.focus(),e===`strong`||e===`em`)return void t(_o(t3[e]));let n=this.has(e)
;t(gc($.item)),n||t(fc($[e]))
}
setLink(e){let{tr:t,selection:n}=this.view.state
,{$from:r,empty:i}=n
,a=i&&this.link?r.parent.childBefore(r.parentOffset):void 0
,o=a?r.start()+a.offset:n.from
;i&&!a&&t.insertText(e.replace(/^mailto:/,``));
let s=a?.node?o+a.node.nodeSize:t.selection.to
;this.apply(e?t.addMark(o,s,t3.link.create({href:e})):t.removeMark(o,s,t3.link)),this.view.focus()
}
insertPicture(e){let t=ms(this.view.state.tr).replaceSelectionWith($.picture.create({file:e}))
;t.doc.lastChild?.type===$.picture&&(t.insert(t.doc.content.size,$.paragraph.create()),t.setSelection(w.atEnd(t.doc))),this.apply(t.scrollIntoView())
}
apply(e,t=!0){let{view:n,options:r}=this
;if(e.docChanged&&t&&!n.editable)return;n.updateState(n.state.apply(e));
let i=e=>!!e&&!r.files().some(({id:t})=>t===e)
;n.state.doc.children.some(({attrs:e})=>i(e.file))?this.show(this.markdown):r.onChange(this.markdown,t&&e.docChanged)
}
}
;export{c3 as Editor};